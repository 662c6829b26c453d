//! A command as a value of Python, and as the fields of a request and a reply.

use crate::messages::message::ProgramMessage;
use bivouac_interpreter::{Arguments, Data};
use bivouac_sim::NodeId;

/// The name of the named tuple of the module `bivouac` that `request` gets.
pub const COMMAND_CLASS: &str = "ClientCommand";

/// A command as `request` gets it.
pub(crate) fn command_data(client: NodeId, number: u32, operation: Data) -> Data {
    let fields = [("client", client.into()), ("number", number.into()), ("operation", operation)];
    let named = fields.map(|(name, data)| (name.to_owned(), data)).into();
    Data::Instance(COMMAND_CLASS.into(), Box::new(Arguments { values: Vec::new(), named }))
}

/// The client and the number of a command that `me.reply` has got as a tuple.
pub(crate) fn command_id(command: &Data) -> Option<(NodeId, u32)> {
    let (Data::Tuple(items) | Data::List(items)) = command else { return None };
    let [Data::Int(client), Data::Int(number), _] = items[..] else { return None };
    Some((client.try_into().ok()?, number.try_into().ok()?))
}

/// The number of the command in a request or a reply, and its last field: the operation or the
/// result. `None` if a fault has made another message.
pub(crate) fn command_content(message: &ProgramMessage) -> Option<(u32, &Data)> {
    let [_, (_, Data::Int(number)), (_, last)] = &message.fields.named[..] else { return None };
    Some(((*number).try_into().ok()?, last))
}

/// The fields of the reply to the command with this `number`.
pub(crate) fn reply_fields(number: u32, result: Data) -> Vec<(String, Data)> {
    vec![
        ("kind".into(), "reply".into()),
        ("number".into(), number.into()),
        ("result".into(), result),
    ]
}

pub(crate) fn request_fields(number: u32, operation: Data) -> Vec<(String, Data)> {
    vec![
        ("kind".into(), "request".into()),
        ("number".into(), number.into()),
        ("operation".into(), operation),
    ]
}
