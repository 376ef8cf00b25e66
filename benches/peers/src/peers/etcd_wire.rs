//! The messages of etcd's API that a booking needs, with the field numbers of version 3.

use prost::{Message, Oneof};
use tonic::codegen::http::uri::PathAndQuery;
use tonic::transport::Channel;
use tonic_prost::ProstCodec;

#[derive(Clone, PartialEq, Message)]
pub(super) struct Txn {
    #[prost(message, repeated, tag = "1")]
    pub(super) compare: Vec<Compare>,
    #[prost(message, repeated, tag = "2")]
    pub(super) success: Vec<Operation>,
}

/// The target of a comparison: the revision in which a key was created, 0 of one that is not there.
pub(super) const TARGET_CREATE: i32 = 1;

/// A comparison; its result is left at 0, which means *equal*.
#[derive(Clone, PartialEq, Message)]
pub(super) struct Compare {
    #[prost(int32, tag = "2")]
    pub(super) target: i32,
    #[prost(bytes = "vec", tag = "3")]
    pub(super) key: Vec<u8>,
    #[prost(oneof = "CompareTo", tags = "5")]
    pub(super) to: Option<CompareTo>,
}

#[derive(Clone, PartialEq, Oneof)]
pub(super) enum CompareTo {
    #[prost(int64, tag = "5")]
    CreateRevision(i64),
}

#[derive(Clone, PartialEq, Message)]
pub(super) struct Operation {
    #[prost(oneof = "Request", tags = "2")]
    pub(super) request: Option<Request>,
}

#[derive(Clone, PartialEq, Oneof)]
pub(super) enum Request {
    #[prost(message, tag = "2")]
    Put(Put),
}

#[derive(Clone, PartialEq, Message)]
pub(super) struct Put {
    #[prost(bytes = "vec", tag = "1")]
    pub(super) key: Vec<u8>,
    #[prost(bytes = "vec", tag = "2")]
    pub(super) value: Vec<u8>,
}

#[derive(Clone, PartialEq, Message)]
pub(super) struct TxnAnswer {
    #[prost(bool, tag = "2")]
    pub(super) succeeded: bool,
}

/// A range from `key` up to and without `range_end`.
#[derive(Clone, PartialEq, Message)]
pub(super) struct Range {
    #[prost(bytes = "vec", tag = "1")]
    pub(super) key: Vec<u8>,
    #[prost(bytes = "vec", tag = "2")]
    pub(super) range_end: Vec<u8>,
    /// Whether the receiving node serves the read from its local state.
    #[prost(bool, tag = "7")]
    pub(super) serializable: bool,
    #[prost(bool, tag = "9")]
    pub(super) count_only: bool,
}

/// The pairs themselves are received, and left alone.
#[derive(Clone, PartialEq, Message)]
pub(super) struct RangeAnswer {
    #[prost(int64, tag = "4")]
    pub(super) count: i64,
}

#[derive(Clone, PartialEq, Message)]
pub(super) struct Status {}

#[derive(Clone, PartialEq, Message)]
pub(super) struct StatusAnswer {
    #[prost(message, optional, tag = "1")]
    pub(super) header: Option<Header>,
    #[prost(string, tag = "2")]
    pub(super) version: String,
    #[prost(uint64, tag = "4")]
    pub(super) leader: u64,
}

#[derive(Clone, PartialEq, Message)]
pub(super) struct Header {
    #[prost(uint64, tag = "2")]
    pub(super) member: u64,
}

/// Calls one method, one message each way.
pub(super) async fn call<Q, A>(
    channel: &Channel,
    path: &'static str,
    message: Q,
) -> Result<A, tonic::Status>
where
    Q: Message + Send + Sync + 'static,
    A: Message + Default + Send + Sync + 'static,
{
    let mut grpc = tonic::client::Grpc::new(channel.clone());
    grpc.ready().await.map_err(|error| tonic::Status::unavailable(error.to_string()))?;
    let codec = ProstCodec::<Q, A>::default();
    let path = PathAndQuery::from_static(path);
    let answer = grpc.unary(tonic::Request::new(message), path, codec).await?;
    Ok(answer.into_inner())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Bytes as protoc encodes the same message from etcd's own definitions.
    #[test]
    fn a_transaction_has_the_bytes_that_etcd_expects() {
        let txn = Txn {
            compare: vec![Compare {
                target: TARGET_CREATE,
                key: b"k".to_vec(),
                to: Some(CompareTo::CreateRevision(0)),
            }],
            success: vec![Operation {
                request: Some(Request::Put(Put { key: b"k".to_vec(), value: b"v".to_vec() })),
            }],
        };
        let expected = [
            0x0a, 7, // compare
            0x10, 1, // target: create
            0x1a, 1, b'k', // key
            0x28, 0, // create_revision, written although it is 0, being one of several
            0x12, 8, // success
            0x12, 6, // put
            0x0a, 1, b'k', 0x12, 1, b'v',
        ];
        assert_eq!(txn.encode_to_vec(), expected);
    }
}
