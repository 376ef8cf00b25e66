//! Two servers on loopback for `record-data`, which compiles this file by itself.
//!
//! Usage: `stub_servers SMTP_PORT HTTP_PORT FOLDER`.
//!
//! The mail server refuses every recipient but one. The HTTP server answers a path below `/provider/` with the file in
//! `FOLDER` that its last segment names. Any other request is a webhook, whose body it prints on a line.

use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::{env, fs, thread};

const ACCEPTED_RECIPIENT: &str = "<sea-lines@example.org>";

fn main() {
    let servers: [fn(TcpStream) -> io::Result<()>; 2] = [serve_mail, serve_http];
    thread::scope(|scope| {
        for (port, serve) in env::args().skip(1).zip(servers) {
            let listener = TcpListener::bind(format!("127.0.0.1:{port}")).expect("a free port");
            scope.spawn(move || {
                for stream in listener.incoming().flatten() {
                    thread::spawn(move || serve(stream));
                }
            });
        }
    });
}

fn serve_mail(mut stream: TcpStream) -> io::Result<()> {
    stream.write_all(b"220 stub\r\n")?;
    let mut lines = BufReader::new(stream.try_clone()?).lines();
    while let Some(line) = lines.next().transpose()? {
        let answer = match line.get(..4) {
            Some("RCPT") if !line.contains(ACCEPTED_RECIPIENT) => "550 5.1.1 no such user\r\n",
            Some("DATA") => {
                stream.write_all(b"354 go on\r\n")?;
                while lines.next().transpose()?.is_some_and(|line| line != ".") {}
                "250 ok\r\n"
            }
            Some("QUIT") => "221 bye\r\n",
            _ => "250 ok\r\n",
        };
        stream.write_all(answer.as_bytes())?;
    }
    Ok(())
}

fn serve_http(mut stream: TcpStream) -> io::Result<()> {
    let mut reader = BufReader::new(stream.try_clone()?);
    let mut request = String::new();
    let mut length = 0;
    reader.read_line(&mut request)?;
    for line in reader.by_ref().lines() {
        let line = line?.to_lowercase();
        if line.is_empty() {
            break;
        }
        if let Some(value) = line.strip_prefix("content-length: ") {
            length = value.parse().map_err(io::Error::other)?;
        }
    }
    let body = io::read_to_string(reader.take(length))?;
    let path = request.split(' ').nth(1).unwrap_or_default();
    if let (true, Some((_, name))) = (path.starts_with("/provider/"), path.rsplit_once('/')) {
        let folder = env::args().nth(3).expect("a folder");
        let json = fs::read_to_string(format!("{folder}/{name}"))?;
        let head = "HTTP/1.1 200 OK\r\ncontent-type: application/json\r\nconnection: close";
        return write!(stream, "{head}\r\n\r\n{json}");
    }
    println!("{body}");
    stream.write_all(b"HTTP/1.1 204 No Content\r\nconnection: close\r\n\r\n")
}
