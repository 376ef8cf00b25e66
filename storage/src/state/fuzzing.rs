//! Fuzz targets for the state's head, its manifest and the blocks of its tables.

use super::head::{Head, StoredHead};
use super::tables::block::{Block, BlockWriter};
use super::tables::manifest;
use crate::util::same;
use crate::{Applied, Digest};

pub(crate) fn head(bytes: &[u8]) -> Result<(), String> {
    StoredHead::decode(bytes).map_or(Ok(()), |head| same(&head.encode().as_slice(), &bytes))
}

/// A manifest is a block, too.
pub(crate) fn block(bytes: &[u8]) -> Result<(), String> {
    let Some(block) = Block::decode(bytes.to_vec()) else {
        return Ok(());
    };
    let mut writer = BlockWriter::default();
    block.changes().for_each(|change| writer.add(change));
    let again = Block::decode(writer.bytes().to_vec()).ok_or("what was written cannot be read")?;
    same(&Vec::from_iter(block.changes()), &Vec::from_iter(again.changes()))?;
    match manifest::decode(bytes.to_vec()) {
        Some(listed) if manifest::decode(manifest::encode(&listed)).as_ref() != Some(&listed) => {
            Err("a manifest comes back as another".to_owned())
        }
        _ => Ok(()),
    }
}

pub(crate) fn head_examples() -> Vec<Vec<u8>> {
    let head = Head {
        applied: Applied { index: 12, now_ms: 1_700_000_000_000, record: b"record".to_vec() },
        digest: Digest::EMPTY,
    };
    let heads = [StoredHead::Blank, StoredHead::Of { head, manifest: 3 }];
    heads.iter().map(StoredHead::encode).collect()
}

pub(crate) fn block_examples() -> Vec<Vec<u8>> {
    let mut block = BlockWriter::default();
    block.add((b"key", Some(b"\x03kez\x07\x40\x02\x01")));
    let manifest = block.bytes().to_vec();
    block.add((b"key that is gone", None));
    vec![manifest, block.bytes().to_vec()]
}
