import { writeFileSync } from 'node:fs';
import type { ErrorCode } from '../../../base/errors/index.ts';
import type { PlayedAssignment } from '../../../cluster/index.ts';

/** The result of a runner: what it has run, or its error. */
export type Termination =
  | PlayedAssignment
  | {
      readonly error: string;
      readonly code: ErrorCode;
      /** The machine-readable reason of the error. */
      readonly reason?: string;
    };

/** Maximum size of a termination message on Kubernetes, in bytes. */
const MOST_BYTES = 4096;

/** Formats a termination as JSON within the limit of Kubernetes. Shortens long errors. */
export function terminationMessage(termination: Termination): string {
  const text = JSON.stringify(termination);
  if (Buffer.byteLength(text) <= MOST_BYTES || !('error' in termination)) return text;
  const { error, ...rest } = termination;
  // Characters take different numbers of bytes in JSON, so the text is shortened step by step.
  const shorter = error.slice(0, Math.floor(0.9 * error.length)).toWellFormed();
  return terminationMessage({ error: `${shorter.replace(/…$/, '')}…`, ...rest });
}

/** Writes the termination message to the file that GOSSIP_TERMINATION_LOG names, if it is set. */
export function leaveMessage(termination: Termination): void {
  const file = process.env.GOSSIP_TERMINATION_LOG;
  if (file === undefined || file === '') return;
  try {
    writeFileSync(file, terminationMessage(termination));
  } catch (error) {
    console.error(`gossip: GOSSIP_TERMINATION_LOG: ${(error as Error).message}`);
  }
}
