/** grpcurl, an independent gRPC client. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';

const run = promisify(execFile);
const SOURCE = 'github.com/fullstorydev/grpcurl/cmd/grpcurl@v1.9.4';
/** Time limit of a call, in seconds. */
const PATIENCE = 60;

/** The messages of a call, or its error code. */
export interface Called {
  readonly messages: readonly Record<string, unknown>[];
  readonly code: string;
}

/**
 * Calls a method of gossip.v1.SimulationService of a server.
 *
 * @param seconds closes the call after this time, which endless streams need
 */
export type Grpcurl = (
  port: number,
  method: string,
  request?: unknown,
  seconds?: number,
) => Promise<Called>;

/** Returns the path of grpcurl, and installs it with Go if it is neither in GRPCURL nor on PATH. */
function findGrpcurl(): Promise<string> {
  const program = process.env.GRPCURL ?? 'grpcurl';
  return run(program, ['-version']).then(
    () => program,
    async () => (await run('testing/go-tool', [SOURCE])).stdout.trim(),
  );
}

/** Calls gossip.Gossip/History of a node service. */
export async function readHistory(address: string, token = '') {
  const args = ['-plaintext', '-H', `gossip-token: ${token}`, address, 'gossip.Gossip/History'];
  return JSON.parse((await run(await findGrpcurl(), args)).stdout);
}

/** Returns a function that calls the web UI's server. */
export async function openGrpcurl(): Promise<Grpcurl> {
  const program = await findGrpcurl();
  return async (port, method, request = {}, seconds = PATIENCE) => {
    const args = [
      '-plaintext',
      '-format-error',
      '-max-time',
      `${seconds}`,
      '-max-msg-sz',
      `${2 ** 26}`,
    ];
    args.push('-d', JSON.stringify(request), `127.0.0.1:${port}`);
    args.push(`gossip.v1.SimulationService/${method}`);
    const { stdout, stderr } = await run(program, args, { maxBuffer: 2 ** 28 }).catch(
      (failed: { stdout: string; stderr: string }) => failed,
    );
    const messages =
      stdout.trim() === '' ? [] : JSON.parse(`[${stdout.replace(/^}\s*^{/gm, '},{')}]`);
    return { messages, code: /"?code"?:\s*"?(\w+)/i.exec(stderr)?.[1] ?? stderr.trim() };
  };
}
