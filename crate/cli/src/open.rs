//! `bivouac open`: serves the page on loopback, and opens a run in the browser.
//!
//! The server only serves the page's static files. The scenario travels in the fragment of the URL,
//! to which a secret path redirects, because other users of the machine can reach the server too.

use crate::error::{EXIT_INPUT, Result};
use crate::input::{self, InputArguments};
use crate::texts;
use bivouac::scenario::Pairs;
use bivouac::{REGISTRY, Source, preview};
use percent_encoding::{AsciiSet, CONTROLS, utf8_percent_encode};
use std::borrow::Cow;
use std::io::{self, Write};
use std::net::{Ipv4Addr, TcpListener};
use std::path::Path;
use std::{fs, thread};
use tiny_http::{Header, Method, Response, ResponseBox, Server};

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
    let link = arguments.input.link()?;
    let text = if link.is_for_page_only() {
        Some(link.text)
    } else {
        validated_scenario(&arguments.input.scenario_text()?)
    };
    let Some(text) = text else { return Ok(EXIT_INPUT) };
    let scenario = escape_for_link(&Pairs::of(&text).with(link.page).to_string());
    if SITE.read("index.html").is_none() {
        return Err(io::Error::other(
            "the web interface has not been built into this command, because Cargo alone cannot \
             build it. In a clone of the repository, run `cargo xtask build`. Or install the \
             Python package, whose command includes it: \
             pip install \"git+URL#subdirectory=crate/python\", with the repository's URL.",
        )
        .into());
    }
    let listener = listen(arguments.port)?;
    let origin = format!("http://{}", listener.local_addr()?);
    let printed_path = secret_path()?;
    let path = match scenario.len() {
        0 => String::new(),
        1..=PRINTED_MAX => format!("#{scenario}"),
        _ => printed_path.clone(),
    };
    // Other users can see the browser's command line, so the URL in it works only once.
    let browser_path = secret_path()?;
    let browser_url = format!("{origin}/{browser_path}");
    let mut unused_path = Some(browser_path);
    let server = Server::from_listener(listener, None).map_err(io::Error::other)?;
    writeln!(io::stdout(), "{origin}/{path}")?;
    eprintln!("bivouac: the server is running. Press Ctrl+C to stop it.");
    thread::scope(|scope| {
        scope.spawn(|| {
            if !arguments.no_browser && opener::open_browser(&browser_url).is_err() {
                eprintln!("bivouac: could not start a browser. Please open the URL manually.");
            }
        });
        // Ignore errors when responding, because a browser may close a connection at any time.
        for request in server.incoming_requests() {
            let url = request.url().split('?').next().unwrap_or_default();
            let response = match url.strip_prefix('/').filter(|_| *request.method() == Method::Get)
            {
                Some(path)
                    if path == printed_path || unused_path.take_if(|it| it == path).is_some() =>
                {
                    redirect(&scenario)
                }
                Some(path) => site_file(path),
                None => Response::empty(404).boxed(),
            };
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

/// A URL path that cannot be guessed.
fn secret_path() -> io::Result<String> {
    Ok(format!("run-{:016x}{:016x}", getrandom::u64()?, getrandom::u64()?))
}

/// The response that sends the browser to the page with `scenario`.
fn redirect(scenario: &str) -> ResponseBox {
    let location = format!("/#{scenario}");
    if scenario.len() <= HEADER_MAX {
        return Response::empty(302).with_header(header("Location", &location)).boxed();
    }
    let location = location.replace('&', "&amp;");
    let page = format!(r#"<meta http-equiv="refresh" content="0;url={location}">"#);
    Response::from_data(page).with_header(header("Content-Type", "text/html")).boxed()
}

/// The response with a file of the page, or 404.
fn site_file(path: &str) -> ResponseBox {
    let is_folder = path.is_empty() || path.ends_with('/');
    let path = if is_folder { format!("{path}index.html") } else { path.into() };
    let Some(bytes) = SITE.read(&path) else { return Response::empty(404).boxed() };
    let media_type = mime_guess::from_path(path).first_or_octet_stream();
    Response::from_data(bytes).with_header(header("Content-Type", media_type.as_ref())).boxed()
}

fn header(name: &str, value: &str) -> Header {
    Header::from_bytes(name, value).expect("the name and the value are ASCII")
}

/// Percent-encodes the bytes of a scenario that an HTTP header cannot contain, and the brackets and
/// quotes at which Markdown and chat programs would cut a link.
fn escape_for_link(scenario: &str) -> String {
    const ESCAPED: &AsciiSet =
        &CONTROLS.add(b' ').add(b'(').add(b')').add(b'[').add(b']').add(b'\'').add(b'"');
    utf8_percent_encode(scenario, ESCAPED).to_string()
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
