import { connect } from 'node:net';

/** Maximum time without further data, and in total, in milliseconds. */
const QUIET = 30;
const LONGEST = 300;

/** Sends bytes to a port of this machine, and resolves with the response when the connection closes. */
export function send(port: number, bytes: Uint8Array): Promise<Buffer> {
  return new Promise((resolve) => {
    const answer: Buffer[] = [];
    const socket = connect({ port, host: '127.0.0.1' }, () => socket.write(bytes));
    // Resets the connection, because otherwise ports would run out.
    const leave = () => socket.resetAndDestroy();
    const last = setTimeout(leave, LONGEST);
    let quiet = setTimeout(() => {}, 0);
    socket.on('data', (part) => {
      answer.push(part);
      clearTimeout(quiet);
      quiet = setTimeout(leave, QUIET);
    });
    socket.on('error', () => {});
    socket.on('end', leave);
    socket.on('close', () => {
      clearTimeout(last);
      clearTimeout(quiet);
      resolve(Buffer.concat(answer));
    });
  });
}
