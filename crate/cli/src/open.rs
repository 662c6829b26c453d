//! `bivouac open`: serves the page on loopback, and opens a run in the browser.
//!
//! The server has only the files of the page. A scenario is in the fragment of the address.

use crate::error::{EXIT_INPUT, Result};
use crate::input::{self, InputArguments};
use crate::sentences;
use bivouac::{REGISTRY, Source, preview};
use std::borrow::Cow;
use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::path::Path;
use std::time::Duration;
use std::{fs, thread};

/// The files of the page by their paths. Only a release has them inside; other builds read a
/// folder.
struct Site {
    files: &'static [(&'static str, &'static [u8])],
    folder: Option<&'static str>,
}

const SITE: Site = include!(concat!(env!("OUT_DIR"), "/site.rs"));
/// The browser keeps drafts for each port, so it is always the same one if that is free.
const PORTS: std::ops::Range<u16> = 8462..8482;
/// The path that redirects to the run. Its address may be too long for the arguments of a browser.
const RUN: &str = "run";
/// The longest scenario that is printed as an address.
const PRINTED_MAX: usize = 300;
/// The most bytes of a request that are read, and how long they may take.
const REQUEST_MAX: u64 = 64 * 1024;
const TIMEOUT: Duration = Duration::from_secs(30);

/// What to open.
#[derive(clap::Args)]
#[command(mut_arg("words", |words| words.required(false)))]
pub(crate) struct OpenArguments {
    #[command(flatten)]
    input: InputArguments,
    /// The port on 127.0.0.1. Without it, the first free one from 8462 on.
    #[arg(long)]
    port: Option<u16>,
    /// Only print the address.
    #[arg(long)]
    no_browser: bool,
}

/// Serves the page until the command is stopped.
pub(crate) fn open(arguments: &OpenArguments) -> Result<u8> {
    let Some(scenario) = scenario(&arguments.input.text()?) else { return Ok(EXIT_INPUT) };
    if SITE.read("index.html").is_none() {
        return Err(
            io::Error::other("the page is not built. To build it: cargo xtask build").into()
        );
    }
    let listener = listen(arguments.port)?;
    let path = match scenario.len() {
        0 => String::new(),
        1..=PRINTED_MAX => format!("#{scenario}"),
        _ => RUN.into(),
    };
    let address = format!("http://{}/{path}", listener.local_addr()?);
    writeln!(io::stdout(), "{address}")?;
    eprintln!("bivouac: the page is served until you press Ctrl+C.");
    let scenario = scenario.as_str();
    thread::scope(|scope| {
        scope.spawn(|| {
            if !arguments.no_browser && opener::open_browser(&address).is_err() {
                eprintln!("bivouac: no browser could be started. Open the address yourself.");
            }
        });
        // A browser may close a connection at any time, so errors are of no interest.
        for stream in listener.incoming().flatten() {
            scope.spawn(move || answer(stream, scenario));
        }
    });
    Ok(0)
}

/// The text for the address. `None` if it is wrong; then its errors are printed.
fn scenario(text: &str) -> Option<String> {
    if text.is_empty() {
        return Some(String::new());
    }
    let preview = preview(&REGISTRY, text, Source::File);
    let is_accepted = input::check(&preview, "");
    // The page shows the decisions of a run that is too large, and a program's error in the editor.
    let errors = preview.errors.iter().filter(|it| !["E_COST", "E_PROGRAM"].contains(&it.code));
    let errors: Vec<String> = errors.map(sentences::error).collect();
    for error in &errors {
        eprintln!("bivouac: {error}");
    }
    let canonical = preview.valid.filter(|_| preview.ok).map(|valid| valid.scenario);
    let as_given = || if text.starts_with("v=") { text.into() } else { format!("v=2&{text}") };
    (is_accepted && errors.is_empty()).then(|| canonical.unwrap_or_else(as_given))
}

fn listen(port: Option<u16>) -> io::Result<TcpListener> {
    let ports = port.map_or_else(|| PORTS.collect(), |port| vec![port]);
    let addresses: Vec<_> = ports.iter().map(|&port| (Ipv4Addr::LOCALHOST, port).into()).collect();
    TcpListener::bind(&addresses[..]).map_err(|error| {
        io::Error::other(format!("port {}: {error}. Choose another one with --port.", ports[0]))
    })
}

/// Answers one request.
fn answer(mut stream: TcpStream, scenario: &str) -> io::Result<()> {
    stream.set_read_timeout(Some(TIMEOUT))?;
    let lines = BufReader::new((&stream).take(REQUEST_MAX)).lines().map_while(Result::ok);
    let request: Vec<String> = lines.take_while(|line| !line.is_empty()).collect();
    let target =
        request.first().and_then(|line| line.strip_prefix("GET /")?.split([' ', '?']).next());
    let path = target.map(|path| {
        if path.is_empty() || path.ends_with('/') {
            format!("{path}index.html")
        } else {
            path.into()
        }
    });
    let (head, body) = match path.as_deref() {
        Some(RUN) => (format!("302 Found\r\nLocation: /#{}", in_header(scenario)), Cow::default()),
        Some(path) if let Some(bytes) = SITE.read(path) => {
            let media_type = mime_guess::from_path(path).first_or_octet_stream();
            (format!("200 OK\r\nContent-Type: {media_type}"), bytes)
        }
        _ => ("404 Not Found".into(), Cow::default()),
    };
    let rest = "Cache-Control: no-store\r\nConnection: close";
    let head = format!("HTTP/1.1 {head}\r\nContent-Length: {}\r\n{rest}\r\n\r\n", body.len());
    stream.write_all(&[head.as_bytes(), &body].concat())
}

/// A scenario with all escaped that a header cannot have.
fn in_header(scenario: &str) -> String {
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
