//! A mock SMTP server whose replies a test decides.

use std::sync::Arc;

use mesto_service::use_cases::{SmtpLogin, SmtpOptions, SmtpTls, SmtpTransport};
use parking_lot::Mutex;
use tokio::{
    io::{AsyncBufReadExt, AsyncWriteExt, BufReader},
    net::{TcpListener, TcpSocket, TcpStream},
    sync::Notify,
};

/// In place of a reply: closes the connection.
pub(crate) const DISCONNECT: &str = "disconnect";
/// Before a reply: holds it back until [`MockServer::release`] is notified.
pub(crate) const HOLD: &str = "hold ";

pub(crate) const SMTP_PASSWORD: &str = "correct-horse-battery";

pub(crate) fn transport(options: SmtpOptions) -> Arc<SmtpTransport> {
    let from = "Mesto <mesto@example.com>".parse().expect("an address");
    Arc::new(SmtpTransport::new(options, from).expect("a transport"))
}

/// A loopback port that refuses connections for as long as the socket lives.
pub(crate) fn closed_port() -> (TcpSocket, u16) {
    let socket = TcpSocket::new_v4().expect("a socket");
    socket.bind(([127, 0, 0, 1], 0).into()).expect("a port");
    let port = socket.local_addr().expect("an address").port();
    (socket, port)
}

/// From the step (`GREETING`, a command or `DOT`) and the recipient to a reply; `None` for the
/// usual one.
type Script = Box<dyn Fn(&str, &str) -> Option<String> + Send>;

pub(crate) struct MockServer {
    pub(crate) port: u16,
    script: Mutex<Script>,
    /// Every command, as it came.
    pub(crate) commands: Mutex<Vec<String>>,
    /// The messages that it has accepted.
    pub(crate) accepted: Mutex<Vec<String>>,
    pub(crate) holding: Notify,
    pub(crate) release: Notify,
}

impl MockServer {
    pub(crate) async fn start() -> Arc<Self> {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
        let server = Arc::new(Self {
            port: listener.local_addr().expect("an address").port(),
            script: Mutex::new(Box::new(|_, _| None)),
            commands: Mutex::default(),
            accepted: Mutex::default(),
            holding: Notify::new(),
            release: Notify::new(),
        });
        let serving = Arc::clone(&server);
        tokio::spawn(async move {
            while let Ok((stream, _)) = listener.accept().await {
                tokio::spawn(Arc::clone(&serving).converse(stream));
            }
        });
        server
    }

    pub(crate) fn script(&self, script: impl Fn(&str, &str) -> Option<String> + Send + 'static) {
        *self.script.lock() = Box::new(script);
    }

    /// Gives this reply at one step of every email.
    pub(crate) fn always(&self, at: &'static str, reply: &str) {
        let reply = reply.to_owned();
        self.script(move |step, _| (step == at).then(|| reply.clone()));
    }

    pub(crate) fn transport(&self) -> Arc<SmtpTransport> {
        transport(self.options())
    }

    /// Options for this server, with a password.
    pub(crate) fn options(&self) -> SmtpOptions {
        SmtpOptions {
            host: "127.0.0.1".to_owned(),
            port: self.port,
            tls: SmtpTls::None,
            login: Some(SmtpLogin::Password {
                user: "mesto".to_owned(),
                password: SMTP_PASSWORD.to_owned(),
            }),
            helo_name: "mesto.example".to_owned(),
            allowed_networks: None,
        }
    }

    async fn converse(self: Arc<Self>, stream: TcpStream) -> Option<()> {
        let (read, mut write) = stream.into_split();
        let mut lines = BufReader::new(read).lines();
        let mut step = "GREETING".to_owned();
        let mut to = String::new();
        let mut message = String::new();
        loop {
            let usual = match step.as_str() {
                "GREETING" => "220 mail.example ESMTP",
                "EHLO" => "250-mail.example\r\n250 AUTH PLAIN XOAUTH2",
                "AUTH" => "235 welcome",
                "DATA" => "354 go on",
                "QUIT" => "221 bye",
                _ => "250 ok",
            };
            let scripted = self.script.lock()(&step, &to);
            let mut reply = scripted.as_deref().unwrap_or(usual);
            if let Some(held) = reply.strip_prefix(HOLD) {
                self.holding.notify_one();
                self.release.notified().await;
                reply = held;
            }
            if reply == DISCONNECT {
                return None;
            }
            if step == "DOT" && reply.starts_with('2') {
                self.accepted.lock().push(message.clone());
            }
            write.write_all(format!("{reply}\r\n").as_bytes()).await.ok()?;
            let mut line = lines.next_line().await.ok()??;
            if step == "DATA" && reply.starts_with('3') {
                message.clear();
                while line != "." {
                    message.extend([line.as_str(), "\n"]);
                    line = lines.next_line().await.ok()??;
                }
                "DOT".clone_into(&mut step);
                continue;
            }
            step = line.chars().take(4).collect();
            if let Some(address) = line.strip_prefix("RCPT TO:<") {
                address.trim_end_matches('>').clone_into(&mut to);
            }
            self.commands.lock().push(line);
        }
    }
}
