//! The tree that YAML, JSON and HCL are parsed into. Clones share their content, so aliases cost no
//! memory.

use std::rc::Rc;

/// The placeholder for a value that the import cannot evaluate, such as a template expression or a
/// Kubernetes `valueFrom`.
pub const EXPRESSION: &str = "${}";

#[derive(Clone)]
pub struct Node {
    /// The index of the document's line on which the content starts.
    pub line: usize,
    pub value: Value,
}

#[derive(Clone)]
pub enum Value {
    Scalar(Rc<str>),
    List(Rc<[Node]>),
    Map(Rc<[(Rc<str>, Node)]>),
}

impl Node {
    pub fn scalar(&self) -> Option<&str> {
        match &self.value {
            Value::Scalar(text) => Some(text),
            _ => None,
        }
    }

    /// A copy in which every descendant is on `line`.
    pub fn moved_to(&self, line: usize) -> Node {
        let entry = |(key, node): &(Rc<str>, Node)| (key.clone(), node.moved_to(line));
        let value = match &self.value {
            Value::Scalar(text) => Value::Scalar(text.clone()),
            Value::List(items) => Value::List(items.iter().map(|it| it.moved_to(line)).collect()),
            Value::Map(entries) => Value::Map(entries.iter().map(entry).collect()),
        };
        Node { line, value }
    }

    /// The entries of a map. Other nodes have none.
    pub fn entries(&self) -> &[(Rc<str>, Node)] {
        match &self.value {
            Value::Map(entries) => entries,
            _ => &[],
        }
    }

    /// The descendant at a path such as `spec/replicas`.
    pub fn get(&self, path: &str) -> Option<&Node> {
        path.split('/').try_fold(self, Node::child)
    }

    /// The value of one key of a map. Unlike a path, the key may contain `/`.
    pub fn child(&self, name: &str) -> Option<&Node> {
        let (_, value) = self.entries().iter().find(|(key, _)| &**key == name)?;
        Some(value)
    }

    /// The scalar at a path.
    pub fn text(&self, path: &str) -> Option<&str> {
        self.get(path)?.scalar()
    }

    /// The items of the list at a path.
    pub fn items(&self, path: &str) -> &[Node] {
        match self.get(path).map(|node| &node.value) {
            Some(Value::List(items)) => items,
            _ => &[],
        }
    }

    /// Whether `setting` appears as a key, or starts a line of embedded text such as
    /// `min.insync.replicas=2`. Searches five levels deep.
    pub fn has_setting(&self, setting: &str) -> bool {
        self.has_setting_to_depth(setting, 5)
    }

    fn has_setting_to_depth(&self, setting: &str, depth: usize) -> bool {
        let states = |node: &Node| depth > 0 && node.has_setting_to_depth(setting, depth - 1);
        match &self.value {
            Value::Scalar(text) => text.lines().any(|line| line.trim().starts_with(setting)),
            Value::List(items) => items.iter().any(states),
            Value::Map(entries) => entries
                .iter()
                .any(|(key, value)| &**key == setting || states(value)),
        }
    }

    /// Whether any of `keys` has a value. Compose's JSON has `null` for those that are not set.
    pub fn has_value(&self, keys: &[&str]) -> bool {
        let mut values = keys.iter().filter_map(|key| self.child(key));
        values.any(|value| !value.is_null())
    }

    pub fn is_null(&self) -> bool {
        matches!(self.scalar(), Some("null" | "~"))
    }

    pub fn has_any(&self, keys: &[&str]) -> bool {
        self.entries().iter().any(|(key, _)| keys.contains(&&**key))
    }
}
