//! `bivouac open`: serves the page on loopback, and opens a run in the browser.
//!
//! The server only serves the page's static files. The scenario travels in the fragment of the URL.

use crate::error::{EXIT_INPUT, Result};
use crate::input::{self, InputArguments};
use crate::texts;
use bivouac::scenario::Pairs;
use bivouac::{REGISTRY, Source, preview};
use std::borrow::Cow;
use std::io::{self, Write};
use std::net::{Ipv4Addr, TcpListener};
use std::path::Path;
use std::{fs, thread};
use tiny_http::{Header, Method, Request, Response, ResponseBox, Server};

/// The files of the page. A release embeds them in `files`, by path, and other builds read them
/// from `folder`.
struct Site {
    files: &'static [(&'static str, &'static [u8])],
    folder: Option<&'static str>,
}

const SITE: Site = include!(concat!(env!("OUT_DIR"), "/site.rs"));
/// The ports to try, in order. The browser stores the user's unfinished programs per port, so the
/// same port is used whenever it is free.
const PORTS: std::ops::Range<u16> = 8462..8482;
/// The URL path that redirects to the run. It is needed because the full URL may be too long for a
/// browser's command line.
const RUN_PATH: &str = "run";
/// The maximum length of a scenario that is included in the printed URL. A longer one is reached
/// through a redirect.
const PRINTED_MAX: usize = 300;

/// A longer scenario is redirected to by HTML, because Chrome refuses headers above 256 KiB.
const HEADER_MAX: usize = 60_000;

/// What to open.
#[derive(clap::Args)]
#[command(mut_arg("words", |words| words.required(false)))]
pub(crate) struct OpenArguments {
    #[command(flatten)]
    input: InputArguments,
    /// The port to listen on. The default is the first free port, starting at 8462. The server
    /// listens only on 127.0.0.1.
    #[arg(long)]
    port: Option<u16>,
    /// Print the URL without opening a browser.
    #[arg(long)]
    no_browser: bool,
}

/// Serves the page until the process is stopped.
pub(crate) fn serve_page(arguments: &OpenArguments) -> Result<u8> {
    let Some(mut scenario) = validated_scenario(&arguments.input.scenario_text()?) else {
        return Ok(EXIT_INPUT);
    };
    if let Some(moment) = arguments.input.moment() {
        scenario = Pairs::of(&scenario).with(Pairs::of(&format!("at={moment}"))).to_string();
    }
    if SITE.read("index.html").is_none() {
        return Err(io::Error::other(
            "the web interface has not been built. Run `cargo xtask build` first.",
        )
        .into());
    }
    let listener = listen(arguments.port)?;
    let path = match scenario.len() {
        0 => String::new(),
        1..=PRINTED_MAX => format!("#{scenario}"),
        _ => RUN_PATH.into(),
    };
    let address = format!("http://{}/{path}", listener.local_addr()?);
    let server = Server::from_listener(listener, None).map_err(io::Error::other)?;
    writeln!(io::stdout(), "{address}")?;
    eprintln!("bivouac: the server is running. Press Ctrl+C to stop it.");
    let scenario = scenario.as_str();
    thread::scope(|scope| {
        scope.spawn(|| {
            if !arguments.no_browser && opener::open_browser(&address).is_err() {
                eprintln!("bivouac: could not start a browser. Please open the URL manually.");
            }
        });
        // Ignore errors when responding, because a browser may close a connection at any time.
        for request in server.incoming_requests() {
            let response = respond(&request, scenario);
            let response = response.with_header(header("Cache-Control", "no-store"));
            scope.spawn(|| request.respond(response));
        }
    });
    Ok(0)
}

/// Validates `text` and returns the scenario to put into the URL. If it is invalid, prints the
/// errors and returns `None`.
fn validated_scenario(text: &str) -> Option<String> {
    if text.is_empty() {
        return Some(String::new());
    }
    let preview = preview(&REGISTRY, text, Source::File);
    let is_accepted = input::check(&preview, "");
    // Let two kinds of error through, because the page handles them well: for a run that is too
    // large it shows the predicted decisions, and it shows a program's error in the editor.
    let errors = preview.errors.iter().filter(|it| !["E_COST", "E_PROGRAM"].contains(&it.code));
    let errors: Vec<String> = errors.map(texts::error_message).collect();
    for error in &errors {
        eprintln!("bivouac: {error}");
    }
    let canonical = preview.parsed.filter(|_| preview.ok).map(|parsed| parsed.scenario);
    let unparsed = || if text.starts_with("v=") { text.into() } else { format!("v=2&{text}") };
    (is_accepted && errors.is_empty()).then(|| canonical.unwrap_or_else(unparsed))
}

fn listen(port: Option<u16>) -> io::Result<TcpListener> {
    let ports = port.map_or_else(|| PORTS.collect(), |port| vec![port]);
    let addresses: Vec<_> = ports.iter().map(|&port| (Ipv4Addr::LOCALHOST, port).into()).collect();
    TcpListener::bind(&addresses[..]).map_err(|error| {
        io::Error::other(format!(
            "cannot listen on port {}: {error}. Choose another port with `--port`.",
            ports[0]
        ))
    })
}

/// The response to a request: a file of the page, the redirect to the scenario, or 404.
fn respond(request: &Request, scenario: &str) -> ResponseBox {
    let mut path = request.url().split('?').next().unwrap_or_default().to_owned();
    if path.ends_with('/') {
        path += "index.html";
    }
    match path.strip_prefix('/').filter(|_| *request.method() == Method::Get) {
        Some(RUN_PATH) if scenario.len() > HEADER_MAX => {
            let fragment = escape_for_header(scenario).replace('&', "&amp;").replace('"', "%22");
            let page = format!(r#"<meta http-equiv="refresh" content="0;url=/#{fragment}">"#);
            Response::from_data(page).with_header(header("Content-Type", "text/html")).boxed()
        }
        Some(RUN_PATH) => {
            let location = format!("/#{}", escape_for_header(scenario));
            Response::empty(302).with_header(header("Location", &location)).boxed()
        }
        Some(path) if let Some(bytes) = SITE.read(path) => {
            let media_type = mime_guess::from_path(path).first_or_octet_stream();
            Response::from_data(bytes)
                .with_header(header("Content-Type", media_type.as_ref()))
                .boxed()
        }
        _ => Response::empty(404).boxed(),
    }
}

fn header(name: &str, value: &str) -> Header {
    Header::from_bytes(name, value).expect("the name and the value are ASCII")
}

/// Percent-encodes the bytes of a scenario that an HTTP header cannot contain.
fn escape_for_header(scenario: &str) -> String {
    let escaped = |byte: u8| {
        if byte.is_ascii_graphic() { char::from(byte).into() } else { format!("%{byte:02X}") }
    };
    scenario.bytes().map(escaped).collect()
}

impl Site {
    fn read(&self, path: &str) -> Option<Cow<'static, [u8]>> {
        let Some(folder) = self.folder else {
            return self.files.iter().find(|(name, _)| *name == path).map(|&(_, it)| it.into());
        };
        let is_plain = |part: &str| !part.starts_with('.') && !part.contains(['\\', ':']);
        let is_within = path.split('/').all(|part| !part.is_empty() && is_plain(part));
        is_within.then(|| fs::read(Path::new(folder).join(path)).ok()).flatten().map(Cow::from)
    }
}
