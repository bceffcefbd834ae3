/** Sends prepared requests with bare HTTP clients, which leave most of the machine to the server. */
import { once } from 'node:events';
import { Agent, request } from 'node:http';
import { connect } from 'node:http2';
import { text } from 'node:stream/consumers';
import { readCpuTime } from '../../../testing/process-figures.ts';

const CALLERS = 32;

export interface Load {
  readonly url: string;
  /** The server's process. */
  readonly pid: number;
  readonly path: string;
  readonly contentType: string;
  /** They are sent in turn. */
  readonly bodies: readonly Uint8Array[];
  readonly calls: number;
}

interface Sender {
  /** Rejects if the call fails. */
  send(body: Uint8Array): Promise<void>;
  close(): void;
}

/** Returns the CPU time that the server takes for a call, in microseconds. */
export async function measureLoad(load: Load): Promise<number> {
  const { pid, bodies, calls } = load;
  const { send, close } =
    load.contentType === 'application/grpc' ? openGrpc(load) : openHttp1(load);
  const before = readCpuTime(pid);
  let sent = 0;
  async function keepCalling(): Promise<void> {
    while (sent < calls) await send(bodies[sent++ % bodies.length]);
  }
  await Promise.all(Array.from({ length: CALLERS }, keepCalling)).finally(close);
  return ((readCpuTime(pid) - before) * 1000) / calls;
}

function openGrpc({ url, path, contentType }: Load): Sender {
  const session = connect(url);
  const headers = { ':method': 'POST', ':path': path, 'content-type': contentType, te: 'trailers' };
  return {
    send: (body) =>
      new Promise((resolve, reject) => {
        const stream = session.request(headers).end(body).resume();
        stream.on('trailers', (trailers) => trailers['grpc-status'] === '0' && resolve());
        stream
          .on('error', reject)
          .on('close', () => stream.readableEnded && setImmediate(reject, path));
      }),
    close: () => session.close(),
  };
}

function openHttp1({ url, path, contentType }: Load): Sender {
  const agent = new Agent({ keepAlive: true });
  const options = { agent, method: 'POST', headers: { 'content-type': contentType } };
  return {
    async send(body) {
      const [response] = await once(request(url + path, options).end(body), 'response');
      const answer = await text(response);
      if (response.statusCode !== 200 || /grpc-status: [^0]/.test(answer)) throw new Error(answer);
    },
    close: () => agent.destroy(),
  };
}
