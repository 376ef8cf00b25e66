//! Writes mutants into a source file, each behind its switch.
//!
//! `a < b` becomes `(if on(7) { a <= b } else if on(8) { a > b } else { a < b })`, and the code
//! within `a` and `b` gets its switches only in the last branch, because one mutant is on at a
//! time.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use anyhow::Context as _;
use syn::spanned::Spanned;
use syn::visit::{self, Visit};

use crate::list::{Genre, Mutant, Place};

/// How a mutant's switch is asked; what the compiler complains of is found by it, too.
pub(crate) const SWITCH: &str = "crate::mutant_switch::on(";

/// A source file with its mutants inserted.
pub(crate) struct Woven {
    pub(crate) text: String,
    /// The mutants that have no switch, because they are in code evaluated at compile time or in a
    /// condition with `let`.
    pub(crate) left_out: Vec<u32>,
}

/// # Errors
/// The source is no Rust.
pub(crate) fn weave(source: &str, mutants: &[&Mutant]) -> anyhow::Result<Woven> {
    let file = syn::parse_file(source).context("cannot parse it")?;
    let mut at: BTreeMap<(usize, Genre), Vec<&Mutant>> = BTreeMap::new();
    for &mutant in mutants {
        let place = offset(source, mutant.span.start);
        at.entry((place, mutant.genre)).or_default().push(mutant);
    }
    let mut weaver = Weaver { source, at, constants: 0, edits: Vec::new() };
    weaver.visit_file(&file);
    let Weaver { at, mut edits, .. } = weaver;
    edits.sort_by_key(|edit| (edit.from, edit.from != edit.to, Reverse(edit.to)));
    let left = at.into_values().flatten();
    Ok(Woven {
        text: render(source, &edits, (0, source.len())),
        left_out: left.map(|mutant| mutant.number).collect(),
    })
}

fn offset(source: &str, place: Place) -> usize {
    let line = source.split_inclusive('\n').take(place.line - 1);
    let line: usize = line.map(str::len).sum();
    let before = source[line..].chars().take(place.column - 1);
    line + before.map(char::len_utf8).sum::<usize>()
}

/// A change between two offsets. Edits are either disjoint or nested.
struct Edit {
    from: usize,
    to: usize,
    change: Change,
}

enum Change {
    /// Text to insert before and after the original code.
    Around(String, String),
    /// The replacement text for each mutant, used when that mutant is on.
    Instead(Vec<(u32, String)>),
}

/// A part of the source with its edits, which are in order.
fn render(source: &str, edits: &[Edit], (from, to): (usize, usize)) -> String {
    let mut text = String::new();
    let mut at = from;
    let mut rest = edits;
    while let Some((edit, later)) = rest.split_first() {
        let within = later.iter().take_while(|inner| inner.from < edit.to);
        let (within, beside) = later.split_at(within.count());
        text.push_str(&source[at..edit.from]);
        let inside = render(source, within, (edit.from, edit.to));
        match &edit.change {
            Change::Around(before, behind) => text.extend([before.as_str(), &inside, behind]),
            Change::Instead(all) => {
                text.push('(');
                for (number, instead) in all {
                    text.push_str(&format!("if {SWITCH}{number}) {{ {instead} }} else "));
                }
                text.push_str(&format!("{{ {inside} }})"));
            }
        }
        (at, rest) = (edit.to, beside);
    }
    text + &source[at..to]
}

struct Weaver<'a> {
    source: &'a str,
    /// Mutants that have no switch yet, by offset.
    at: BTreeMap<(usize, Genre), Vec<&'a Mutant>>,
    /// How many constants the visit is within.
    constants: usize,
    edits: Vec<Edit>,
}

fn range(of: &impl Spanned) -> (usize, usize) {
    let range = of.span().byte_range();
    (range.start, range.end)
}

/// Returns whether the condition contains `let`, which cannot be put in parentheses.
fn binds(expression: &syn::Expr) -> bool {
    match expression {
        syn::Expr::Let(_) => true,
        syn::Expr::Binary(both) => binds(&both.left) || binds(&both.right),
        _ => false,
    }
}

impl<'a> Weaver<'a> {
    fn take(&mut self, at: usize, genre: Genre) -> Vec<&'a Mutant> {
        if self.constants > 0 {
            return Vec::new();
        }
        self.at.remove(&(at, genre)).unwrap_or_default()
    }

    fn edit(&mut self, (from, to): (usize, usize), change: Change) {
        self.edits.push(Edit { from, to, change });
    }

    fn insert(&mut self, at: usize, text: String) {
        self.edit((at, at), Change::Around(text, String::new()));
    }

    fn instead(&mut self, range: (usize, usize), all: Vec<(u32, String)>) {
        if !all.is_empty() {
            self.edit(range, Change::Instead(all));
        }
    }

    fn within_constant(&mut self, is_constant: bool, visit: impl FnOnce(&mut Self)) {
        self.constants += usize::from(is_constant);
        visit(self);
        self.constants -= usize::from(is_constant);
    }

    /// The function's own value is what its first statement would be replaced with.
    fn body(&mut self, block: &syn::Block) {
        let Some(first) = block.stmts.first() else {
            return;
        };
        let (at, _) = range(first);
        for mutant in self.take(at, Genre::FnValue) {
            let number = mutant.number;
            let value = &mutant.replacement;
            self.insert(at, format!("if {SWITCH}{number}) {{ return {value}; }} "));
        }
    }
}

impl Visit<'_> for Weaver<'_> {
    fn visit_item_const(&mut self, item: &syn::ItemConst) {
        self.within_constant(true, |this| visit::visit_item_const(this, item));
    }

    fn visit_impl_item_const(&mut self, item: &syn::ImplItemConst) {
        self.within_constant(true, |this| visit::visit_impl_item_const(this, item));
    }

    fn visit_item_static(&mut self, item: &syn::ItemStatic) {
        self.within_constant(true, |this| visit::visit_item_static(this, item));
    }

    fn visit_type_array(&mut self, array: &syn::TypeArray) {
        self.within_constant(true, |this| visit::visit_type_array(this, array));
    }

    fn visit_expr_repeat(&mut self, repeat: &syn::ExprRepeat) {
        self.visit_expr(&repeat.expr);
        self.within_constant(true, |this| this.visit_expr(&repeat.len));
    }

    fn visit_item_fn(&mut self, item: &syn::ItemFn) {
        self.within_constant(item.sig.constness.is_some(), |this| {
            this.body(&item.block);
            visit::visit_item_fn(this, item);
        });
    }

    fn visit_impl_item_fn(&mut self, item: &syn::ImplItemFn) {
        self.within_constant(item.sig.constness.is_some(), |this| {
            this.body(&item.block);
            visit::visit_impl_item_fn(this, item);
        });
    }

    fn visit_trait_item_fn(&mut self, item: &syn::TraitItemFn) {
        item.default.iter().for_each(|block| self.body(block));
        visit::visit_trait_item_fn(self, item);
    }

    fn visit_expr_binary(&mut self, both: &syn::ExprBinary) {
        let (from, to) = range(both);
        let (left, right) = range(&both.op);
        if !binds(&both.left) && !binds(&both.right) {
            let before = &self.source[from..left];
            let behind = &self.source[right..to];
            let all = self.take(left, Genre::BinaryOperator).into_iter();
            let all = all.map(|it| (it.number, format!("{before}{}{behind}", it.replacement)));
            let all = all.collect();
            self.instead((from, to), all);
        }
        visit::visit_expr_binary(self, both);
    }

    fn visit_expr_unary(&mut self, unary: &syn::ExprUnary) {
        let (from, to) = range(unary);
        let (left, right) = range(&unary.op);
        let bare = &self.source[right..to];
        let all = self.take(left, Genre::UnaryOperator).into_iter();
        let all = all.map(|it| (it.number, bare.to_owned())).collect();
        self.instead((from, to), all);
        visit::visit_expr_unary(self, unary);
    }

    fn visit_expr_struct(&mut self, literal: &syn::ExprStruct) {
        let (from, to) = range(literal);
        let mut all = Vec::new();
        for field in &literal.fields {
            let (left, right) = range(field);
            let behind = self.source[right..to].trim_start();
            let behind = behind.trim_prefix(',');
            let without = format!("{}{behind}", &self.source[from..left]);
            let found = self.take(left, Genre::StructField).into_iter();
            all.extend(found.map(|it| (it.number, without.clone())));
        }
        self.instead((from, to), all);
        visit::visit_expr_struct(self, literal);
    }

    fn visit_arm(&mut self, arm: &syn::Arm) {
        let (from, pattern_ends) = range(&arm.pat);
        let begins = arm.attrs.first().map_or(from, |first| range(first).0);
        match &arm.pat {
            syn::Pat::Guard(it) if binds(&it.guard) => {}
            syn::Pat::Guard(it) => {
                let (from, to) = range(&it.guard);
                let all = self.take(from, Genre::MatchArmGuard).into_iter();
                let all = all.map(|it| (it.number, it.replacement.clone())).collect();
                self.instead((from, to), all);
                for mutant in self.take(begins, Genre::MatchArm) {
                    let before = format!("!{SWITCH}{}) && (", mutant.number);
                    self.edit((from, to), Change::Around(before, ")".to_owned()));
                }
            }
            _ => {
                for mutant in self.take(begins, Genre::MatchArm) {
                    self.insert(pattern_ends, format!(" if !{SWITCH}{})", mutant.number));
                }
            }
        }
        visit::visit_arm(self, arm);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::list::Span;

    #[test]
    fn each_change_has_its_switch_and_is_tried_alone() {
        let source = "const A: u8 = 1 + 2;\nfn f(a: u8) -> bool { a < A && !g(a) }";
        let mutant = |number, genre, line, place: &str, replacement: &str| Mutant {
            number,
            file: String::new(),
            name: String::new(),
            genre,
            span: Span {
                start: Place {
                    line,
                    column: source
                        .lines()
                        .nth(line - 1)
                        .and_then(|it| it.find(place))
                        .map_or(0, |at| at + 1),
                },
            },
            replacement: replacement.to_owned(),
        };
        let all = [
            mutant(1, Genre::BinaryOperator, 1, "+", "-"),
            mutant(2, Genre::FnValue, 2, "a < A", "true"),
            mutant(3, Genre::BinaryOperator, 2, "<", "=="),
            mutant(4, Genre::BinaryOperator, 2, "&&", "||"),
            mutant(5, Genre::UnaryOperator, 2, "!", ""),
        ];
        let woven = weave(source, &all.iter().collect::<Vec<_>>()).expect("it is Rust");
        let expected = "const A: u8 = 1 + 2;\nfn f(a: u8) -> bool { if on(2) { return true; } (if on(4) { a < A || !g(a) } else { \
            (if on(3) { a == A } else { a < A }) && (if on(5) { g(a) } else { !g(a) }) }) }";
        assert_eq!(woven.text.replace("crate::mutant_switch::", ""), expected);
        assert_eq!(woven.left_out, [1]);
    }
}
