//! Two keys that `age-keygen` has made for the tests. They protect nothing.

pub(crate) struct AgeKey {
    pub(crate) public: &'static str,
    pub(crate) secret: &'static str,
}

pub(crate) const KEY: AgeKey = AgeKey {
    public: "age1zr9r2l7lsg0knqk2s6nm55ll5dlhsy8r0da2k0g34ka25d85fp0qy4h8n6",
    secret: "AGE-SECRET-KEY-1SQNGT6KEMH2VREAHERDRL5FX32WF2FQEZVCYQY3T03DG3TJDN4DQPWUPV6",
};

pub(crate) const OTHER_KEY: AgeKey = AgeKey {
    public: "age1r2petp5e0r5fuc5gthgjnzntvf8chneemps0uyuu75j6vs4f93esjcg509",
    secret: "AGE-SECRET-KEY-1TJ3SN4YAXK7LUVQNKH5MEWSEMREXQLMQP6EN2WZA2WY9VAVLNQMSGXCT88",
};
