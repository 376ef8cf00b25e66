//! Fuzz inputs for snapshot files.

use super::format::{BlockKind, Footer, MAGIC, SnapshotHeader, block, encode_header, encode_page};
use crate::{Applied, Digest, KeyValue};

/// The bytes as the payloads of three sealed blocks, one of each kind.
pub(crate) fn sealed(bytes: &[u8]) -> Vec<u8> {
    let third = bytes.len() / 3;
    let (header, rest) = bytes.split_at(third);
    let (page, footer) = rest.split_at(third);
    file([(BlockKind::Header, header), (BlockKind::Page, page), (BlockKind::Footer, footer)])
}

fn file<'a>(blocks: impl IntoIterator<Item = (BlockKind, &'a [u8])>) -> Vec<u8> {
    let mut file = MAGIC.to_vec();
    for (number, (kind, payload)) in (0..).zip(blocks) {
        file.extend(block(number, kind, payload).unwrap_or_default());
    }
    file
}

pub(crate) fn examples() -> Vec<Vec<u8>> {
    let entries: Vec<KeyValue> =
        vec![(b"a".to_vec(), b"value".to_vec()), (b"b".to_vec(), vec![7; 300])];
    let mut digest = Digest::EMPTY;
    for (key, value) in &entries {
        digest.add(key, value);
    }
    let header = encode_header(&SnapshotHeader {
        applied: Applied { index: 12, now_ms: 5, record: b"record".to_vec() },
        digest,
        caller: b"caller".to_vec(),
    });
    let page = encode_page(&entries);
    let footer = Footer { pages: 1, entries: 2 }.encode();
    let blocks =
        [(BlockKind::Header, &header[..]), (BlockKind::Page, &page), (BlockKind::Footer, &footer)];
    vec![file(blocks), [header.clone(), page.clone(), footer.clone()].concat()]
}
