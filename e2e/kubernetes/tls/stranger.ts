/**
 * Runs in a pod with `kubectl exec`. Calls a host over TLS with the credentials of several callers, tries an exchange
 * with each, and prints the responses.
 */
import { request } from 'node:https';
import { connect } from 'node:tls';

/** The address, the callers, and the requests. */
export interface Attempts {
  readonly host: string;
  readonly port: number;
  readonly peerPort: number;
  readonly callers: Readonly<Record<string, { cert?: string; key?: string; ca?: string }>>;
  readonly headers: Readonly<Record<string, string>>;
  /** Paths of methods, which are called with an empty message. */
  readonly methods: readonly string[];
  /** Bytes for the port of peers, in hex. */
  readonly frames: string;
}

/** The responses to a caller. */
export interface Answered {
  /** HTTP status or error, by method. */
  readonly calls: Readonly<Record<string, string>>;
  /** The response of the port of peers, in hex. */
  readonly frames: string;
}

const PATIENCE = 60_000;

if (process.argv[2] !== undefined) {
  const attempts: Attempts = JSON.parse(process.argv[2]);
  const answered: Record<string, Answered> = {};
  for (const [name, caller] of Object.entries(attempts.callers)) {
    const calls: Record<string, string> = {};
    for (const method of attempts.methods) calls[method] = await call(attempts, caller, method);
    answered[name] = { calls, frames: await exchange(attempts, caller) };
  }
  console.log(JSON.stringify(answered));
}

function call({ host, port, headers }: Attempts, caller: object, path: string): Promise<string> {
  return new Promise((resolve) => {
    const options = { ...caller, host, port, path, method: 'POST', rejectUnauthorized: false };
    const json = { 'content-type': 'application/json', ...headers };
    request({ ...options, headers: json, agent: false }, (response) => {
      response.resume().on('end', () => resolve(String(response.statusCode)));
    })
      .on('error', (error) => resolve(error.message))
      .end('{}');
  });
}

function exchange({ host, peerPort, frames }: Attempts, caller: object): Promise<string> {
  return new Promise((resolve) => {
    let said = '';
    const socket = connect({ ...caller, host, port: peerPort, rejectUnauthorized: false });
    socket.setTimeout(PATIENCE, () => socket.destroy());
    socket.on('data', (bytes) => {
      said += bytes.toString('hex');
    });
    socket.on('error', () => {}).on('close', () => resolve(said));
    socket.write(Buffer.from(frames, 'hex'));
  });
}
