//! A broadcast that sends in batches. On every tick, a node sends each neighbor the items that the
//! neighbor has not acknowledged. A module has no threads, so one loop waits for both the next line
//! and the next tick. The program uses only Maelstrom's node protocol.
//!
//!     rustup target add wasm32-wasip1
//!     cargo build --release --target wasm32-wasip1
//!     gossip run --nodes 25 --peers 4 --protocol target/wasm32-wasip1/release/batches.wasm

use serde_json::{from_value, json, Value};
use std::collections::{BTreeMap, BTreeSet};
use std::error::Error;
use std::io::{stdin, BufRead, BufReader};
use std::time::{Duration, Instant};

const TICK: Duration = Duration::from_millis(250);

#[derive(Default)]
struct Node {
    id: String,
    items: BTreeSet<u64>,
    /// For each neighbor, the items that it may lack.
    unacknowledged: BTreeMap<String, BTreeSet<u64>>,
}

fn main() -> Result<(), Box<dyn Error>> {
    let mut node = Node::default();
    // `poll` does not see buffered lines, and only a reader of our own tells whether it has any.
    let mut input = BufReader::new(stdin());
    let mut next_tick = Instant::now() + TICK;
    loop {
        if Instant::now() >= next_tick {
            node.tick();
            next_tick += TICK;
        } else if !input.buffer().is_empty() || wait_for_input(next_tick) {
            let mut line = String::new();
            if input.read_line(&mut line)? == 0 {
                return Ok(());
            }
            node.handle(serde_json::from_str(&line)?)?;
        }
    }
}

/// Returns true as soon as stdin can be read, or false at the deadline.
fn wait_for_input(deadline: Instant) -> bool {
    // Round up: a timeout of 0 would be a busy loop, in which virtual time stands still.
    let remaining = deadline.saturating_duration_since(Instant::now());
    let timeout = remaining.as_micros().div_ceil(1000) as i32;
    let mut request = libc::pollfd {
        fd: libc::STDIN_FILENO,
        events: libc::POLLIN,
        revents: 0,
    };
    // SAFETY: the pointer refers to exactly one `pollfd`.
    unsafe { libc::poll(&mut request, 1, timeout) > 0 }
}

impl Node {
    fn handle(&mut self, mut request: Value) -> Result<(), Box<dyn Error>> {
        let from: String = from_value(request["src"].take())?;
        let mut body = request["body"].take();
        let kind: String = from_value(body["type"].take())?;
        let mut reply = json!({"type": format!("{kind}_ok"), "in_reply_to": body["msg_id"]});
        match kind.as_str() {
            "init" => self.id = from_value(body["node_id"].take())?,
            "topology" => {
                let peers: Vec<String> = from_value(body["topology"][&self.id].take())?;
                for peer in peers {
                    self.unacknowledged.insert(peer, self.items.clone());
                }
            }
            "read" => reply["messages"] = json!(self.items),
            "broadcast" => self.learn(from_value(body["message"].take())?),
            "batch" => {
                let items: Vec<u64> = from_value(body["items"].take())?;
                items.iter().for_each(|&item| self.learn(item));
                self.acknowledge(&from, &items);
                reply = json!({"type": "ack", "items": items});
            }
            "ack" => {
                self.acknowledge(&from, &from_value::<Vec<u64>>(body["items"].take())?);
                return Ok(());
            }
            _ => return Err(format!("unknown message type {kind}").into()),
        }
        self.send(&from, reply);
        Ok(())
    }

    fn learn(&mut self, item: u64) {
        if self.items.insert(item) {
            for missing in self.unacknowledged.values_mut() {
                missing.insert(item);
            }
        }
    }

    fn acknowledge(&mut self, peer: &str, items: &[u64]) {
        if let Some(missing) = self.unacknowledged.get_mut(peer) {
            for item in items {
                missing.remove(item);
            }
        }
    }

    fn tick(&self) {
        for (peer, missing) in &self.unacknowledged {
            if !missing.is_empty() {
                self.send(peer, json!({"type": "batch", "items": missing}));
            }
        }
    }

    fn send(&self, dest: &str, body: Value) {
        println!("{}", json!({"src": self.id, "dest": dest, "body": body}));
    }
}
