//! Converts client commands to Python values, and to and from the fields of requests and replies.

use crate::messages::message::ProgramMessage;
use bivouac_interpreter::{Arguments, Data};
use bivouac_sim::NodeId;

/// The class name of the named tuple that the handler `request` receives. It is defined in the
/// Python module `bivouac`.
pub const COMMAND_CLASS: &str = "ClientCommand";

/// Builds the `ClientCommand` value that is passed to a program's `request` handler.
pub(crate) fn command_data(client: NodeId, number: u32, operation: Data) -> Data {
    let fields = [("client", client.into()), ("number", number.into()), ("operation", operation)];
    let named = fields.map(|(name, data)| (name.to_owned(), data)).into();
    Data::Instance(COMMAND_CLASS.into(), Box::new(Arguments { values: Vec::new(), named }))
}

/// Extracts the client's id and the command's number from the tuple that a program passed to
/// `me.reply`.
pub(crate) fn command_id(command: &Data) -> Option<(NodeId, u32)> {
    let (Data::Tuple(items) | Data::List(items)) = command else { return None };
    let [Data::Int(client), Data::Int(number), _] = items[..] else { return None };
    Some((client.try_into().ok()?, number.try_into().ok()?))
}

/// Extracts the command number and the payload (the operation of a request, or the result of a
/// reply) from `message`. Returns `None` if a fault has given the message another shape.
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
