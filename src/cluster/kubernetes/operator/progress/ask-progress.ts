import { get } from 'node:http';
import { PROGRESS_PORT } from '../objects/index.ts';
import { type PlayProgress, parseProgress } from '../runner-messages.ts';

const DEADLINE = 2000;
const LONGEST = 16 * 1024;

/** Asks a pod for its progress. Returns null if it does not answer within the deadline, in milliseconds, or the response is invalid. */
export function askProgress(
  address: string,
  port = PROGRESS_PORT,
  deadline = DEADLINE,
): Promise<PlayProgress | null> {
  return new Promise((resolve) => {
    const request = get(
      { host: address, port, path: '/progress', signal: AbortSignal.timeout(deadline) },
      (response) => {
        let text = '';
        response.setEncoding('utf8');
        response.on('data', (part: string) => {
          text += part;
          if (text.length > LONGEST) request.destroy();
        });
        response.on('end', () => resolve(response.statusCode === 200 ? parseProgress(text) : null));
        response.on('error', () => resolve(null));
        response.on('close', () => resolve(null));
      },
    );
    request.on('error', () => resolve(null));
  });
}
