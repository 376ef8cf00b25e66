//! A validator for the part of JSON Schema that the OpenAPI document uses.
//!
//! A schema with any other keyword cannot be read, so no keyword is ignored by accident. The
//! validator is stricter than the standard in two ways, because generated clients are: it checks
//! formats, and it reports a field that the schema does not declare.

use std::{collections::BTreeMap, fmt, sync::OnceLock};

use regex::Regex;
use serde::{Deserialize, de::IgnoredAny};
use serde_json::{Map, Value};

/// The named schemas of a document.
#[derive(Deserialize)]
pub(super) struct Schemas(BTreeMap<String, Schema>);

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub(super) struct Schema {
    #[serde(rename = "$ref")]
    reference: Option<String>,
    all_of: Vec<Schema>,
    any_of: Vec<Schema>,
    one_of: Vec<Schema>,

    #[serde(rename = "type")]
    types: Option<Types>,
    #[serde(rename = "enum")]
    values: Option<Vec<Value>>,
    format: Option<Format>,
    write_only: bool,

    minimum: Option<f64>,
    maximum: Option<f64>,

    min_length: Option<usize>,
    max_length: Option<usize>,
    pattern: Option<String>,
    /// The pattern, compiled on first use. Most patterns belong to requests, and are never needed.
    #[serde(skip)]
    regex: OnceLock<Regex>,

    items: Option<Box<Schema>>,
    min_items: Option<usize>,
    max_items: Option<usize>,

    properties: BTreeMap<String, Schema>,
    required: Vec<String>,
    additional_properties: Option<Additional>,
    property_names: Option<Box<Schema>>,

    // These keywords say nothing about what is valid.
    #[serde(rename = "description")]
    _description: IgnoredAny,
    #[serde(rename = "example")]
    _example: IgnoredAny,
    #[serde(rename = "default")]
    _default: IgnoredAny,
}

#[derive(Deserialize)]
#[serde(untagged)]
enum Types {
    One(Type),
    Several(Vec<Type>),
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Type {
    Null,
    Boolean,
    Integer,
    Number,
    String,
    Array,
    Object,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum Format {
    Int32,
    Int64,
    Double,
    Date,
    DateTime,
    Password,
    Binary,
}

/// A schema's rule for the fields that it does not name.
#[derive(Deserialize)]
#[serde(untagged)]
enum Additional {
    Allowed(bool),
    Like(Box<Schema>),
}

/// The way from the root of a body to a value. It becomes text only for a mismatch.
enum Place<'a> {
    Root,
    Field(&'a Place<'a>, &'a str),
    Item(&'a Place<'a>, usize),
}

/// One walk through a value, with what it has found.
struct Check<'a> {
    schemas: &'a Schemas,
    /// The mismatches that the standard calls invalid.
    invalid: Vec<String>,
    /// The fields that no schema declares. They have no say in which part of a `oneOf` fits.
    undeclared: Vec<String>,
}

impl Schemas {
    pub(super) fn named(&self, name: &str) -> &Schema {
        self.0.get(name).unwrap_or_else(|| panic!("there is no schema {name}"))
    }

    /// Every way in which a value differs from a schema.
    pub(super) fn mismatches(&self, schema: &Schema, value: &Value) -> Vec<String> {
        let mut check = Check::new(self);
        check.value(schema, value, &Place::Root);
        [check.invalid, check.undeclared].concat()
    }
}

impl<'a> Check<'a> {
    fn new(schemas: &'a Schemas) -> Self {
        Self { schemas, invalid: Vec::new(), undeclared: Vec::new() }
    }

    fn value(&mut self, schema: &Schema, value: &Value, place: &Place<'_>) {
        let Value::Object(fields) = value else {
            return self.part(schema, value, place, &mut []);
        };

        // Each part of an `allOf` declares some of the fields, so only all together can tell.
        let mut declared = vec![false; fields.len()];
        self.part(schema, value, place, &mut declared);

        if declared.contains(&false) {
            for (name, _) in fields.keys().zip(declared).filter(|(_, declared)| !declared) {
                self.undeclared.push(format!("{place}.{name} is not declared"));
            }
        }
    }

    /// Checks a value against one of the schemas that apply to it. `declared` has a flag for each
    /// field of an object, which is set if this schema declares the field.
    fn part(&mut self, schema: &Schema, value: &Value, place: &Place<'_>, declared: &mut [bool]) {
        if schema.write_only {
            self.invalid.push(format!("{place} is only for requests"));
        }
        if let Some(types) = &schema.types
            && !types.allow(value)
        {
            declared.fill(true);
            return self.invalid.push(format!("{place} is not of type {:?}", types.all()));
        }
        if let Some(keyword) = schema.broken_limit(value) {
            self.invalid.push(format!("{place} breaks its `{keyword}`"));
        }

        match (value, &schema.items) {
            (Value::Object(fields), _) => self.fields(schema, fields, place, declared),
            (Value::Array(items), Some(item_schema)) => {
                for (index, item) in items.iter().enumerate() {
                    self.value(item_schema, item, &Place::Item(place, index));
                }
            }
            _ => {}
        }

        if let Some(reference) = &schema.reference {
            let name = reference.trim_prefix("#/components/schemas/");
            self.part(self.schemas.named(name), value, place, declared);
        }
        for part in &schema.all_of {
            self.part(part, value, place, declared);
        }
        if !schema.any_of.is_empty() {
            self.alternatives(&schema.any_of, value, place, declared);
        }
        if !schema.one_of.is_empty()
            && self.alternatives(&schema.one_of, value, place, declared) > 1
        {
            self.invalid.push(format!("{place} fits several parts of a `oneOf`"));
        }
    }

    fn fields(
        &mut self,
        schema: &Schema,
        fields: &Map<String, Value>,
        place: &Place<'_>,
        declared: &mut [bool],
    ) {
        for name in &schema.required {
            if !fields.contains_key(name) {
                self.invalid.push(format!("{place}.{name} is missing"));
            }
        }
        if let Some(name_schema) = &schema.property_names {
            for name in fields.keys() {
                self.value(name_schema, &name.as_str().into(), &Place::Field(place, name));
            }
        }

        // A schema without fields of its own leaves them to its parts. If it has no parts either,
        // it stands for any object.
        if schema.properties.is_empty() && schema.additional_properties.is_none() {
            if !schema.has_parts() {
                declared.fill(true);
            }
            return;
        }

        for ((name, value), declared) in fields.iter().zip(declared) {
            let place = Place::Field(place, name);
            match (schema.properties.get(name), &schema.additional_properties) {
                (Some(schema), _) => self.value(schema, value, &place),
                (None, Some(Additional::Like(schema))) => self.value(schema, value, &place),
                (None, Some(Additional::Allowed(true))) => {}
                (None, Some(Additional::Allowed(false))) => {
                    self.invalid.push(format!("{place} is not allowed"));
                }
                (None, None) => continue,
            }
            *declared = true;
        }
    }

    /// Requires that one of the alternatives fits, and returns how many do.
    fn alternatives(
        &mut self,
        alternatives: &[Schema],
        value: &Value,
        place: &Place<'_>,
        declared: &mut [bool],
    ) -> usize {
        let mut fitting = 0;
        let mut reasons = Vec::new();
        for alternative in alternatives {
            let mut trial = Self::new(self.schemas);
            let mut declared_by_trial = declared.to_vec();
            trial.part(alternative, value, place, &mut declared_by_trial);

            if trial.invalid.is_empty() {
                fitting += 1;
                declared.copy_from_slice(&declared_by_trial);
                self.undeclared.append(&mut trial.undeclared);
            } else {
                reasons.push(trial.invalid.swap_remove(0));
            }
        }

        if fitting == 0 {
            declared.fill(true);
            self.invalid.push(format!("{place} fits no alternative: {}", reasons.join("; ")));
        }
        fitting
    }
}

impl Schema {
    fn has_parts(&self) -> bool {
        self.reference.is_some()
            || !(self.all_of.is_empty() && self.any_of.is_empty() && self.one_of.is_empty())
    }

    /// The first keyword that limits the value itself and is broken.
    fn broken_limit(&self, value: &Value) -> Option<&'static str> {
        if let Some(values) = &self.values
            && !values.contains(value)
        {
            return Some("enum");
        }
        if let Some(format) = &self.format
            && !format.allows(value)
        {
            return Some("format");
        }

        match value {
            Value::Number(number) => {
                let number = number.as_f64()?;
                outside(&number, (self.minimum, "minimum"), (self.maximum, "maximum"))
            }
            Value::String(text) if !self.matches(text) => Some("pattern"),
            Value::String(text) if self.min_length.is_some() || self.max_length.is_some() => {
                let length = text.chars().count();
                outside(&length, (self.min_length, "minLength"), (self.max_length, "maxLength"))
            }
            Value::Array(items) => {
                outside(&items.len(), (self.min_items, "minItems"), (self.max_items, "maxItems"))
            }
            _ => None,
        }
    }

    fn matches(&self, text: &str) -> bool {
        let Some(pattern) = &self.pattern else {
            return true;
        };
        self.regex.get_or_init(|| Regex::new(pattern).expect("a pattern")).is_match(text)
    }
}

/// The keyword of the bound that a quantity passes, if it passes one.
fn outside<T: PartialOrd>(
    quantity: &T,
    lower: (Option<T>, &'static str),
    upper: (Option<T>, &'static str),
) -> Option<&'static str> {
    match (lower, upper) {
        ((Some(least), keyword), _) if *quantity < least => Some(keyword),
        (_, (Some(most), keyword)) if *quantity > most => Some(keyword),
        _ => None,
    }
}

impl Types {
    fn all(&self) -> &[Type] {
        match self {
            Self::One(only) => std::slice::from_ref(only),
            Self::Several(all) => all,
        }
    }

    fn allow(&self, value: &Value) -> bool {
        self.all().iter().any(|wanted| match wanted {
            Type::Null => value.is_null(),
            Type::Boolean => value.is_boolean(),
            Type::Integer => value.is_i64() || value.is_u64(),
            Type::Number => value.is_number(),
            Type::String => value.is_string(),
            Type::Array => value.is_array(),
            Type::Object => value.is_object(),
        })
    }
}

impl Format {
    fn allows(&self, value: &Value) -> bool {
        match (self, value) {
            (Self::Int32, Value::Number(number)) => {
                number.as_i64().is_some_and(|number| i32::try_from(number).is_ok())
            }
            (Self::Int64, Value::Number(number)) => number.is_i64(),
            // jiff would also take a date that has a time after it.
            (Self::Date, Value::String(text)) => {
                text.len() == "2026-03-02".len() && text.parse::<jiff::civil::Date>().is_ok()
            }
            (Self::DateTime, Value::String(text)) => text.parse::<jiff::Timestamp>().is_ok(),
            _ => true,
        }
    }
}

impl fmt::Display for Place<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Root => f.write_str("$"),
            Self::Field(parent, name) => write!(f, "{parent}.{name}"),
            Self::Item(parent, index) => write!(f, "{parent}[{index}]"),
        }
    }
}
