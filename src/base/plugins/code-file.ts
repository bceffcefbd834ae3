import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { stripVTControlCharacters } from 'node:util';
import type { z } from 'zod';
import { inputError } from '../errors/index.ts';
import { withDefaultSignals } from '../runtime/default-signals.ts';
import { importCode } from './import-code.ts';

/** Requirements for a file with custom code. */
export interface CodeFileOptions {
  /** What the file contains, for messages: "strategy". */
  readonly kind: string;
  /** Schema of the default export. */
  readonly shape: z.ZodType;
  /** The required SHA-256, see loadCodeFile. */
  readonly wanted?: string | null;
}

/**
 * Loads a file with code (.ts, .js or .mjs) and runs it. Returns its default export unchanged, and the SHA-256 of the
 * file in hex. The hash does not include other files that it imports.
 *
 * @param wanted the required SHA-256; a file with another one is not run. Null: a built-in one is required, so no file
 * is run (default: any file)
 * @throws GossipError `input` if the file has another SHA-256, cannot be read or run, or has an invalid default export,
 * with the first invalid field
 */
export async function loadCodeFile<T>(
  file: string,
  { kind, shape, wanted }: CodeFileOptions,
): Promise<{ readonly exported: T; readonly sha256: string }> {
  const code = await readFile(file).catch((cause) => {
    throw inputError(`${file} cannot be read: ${cause.message}`, { cause });
  });
  const sha256 = createHash('sha256').update(code).digest('hex');
  if (wanted !== undefined && wanted !== sha256) {
    const meant = wanted === null ? `a built-in ${kind}` : wanted;
    throw inputError(`${file} was not run: its SHA-256 is ${sha256}, but expected was ${meant}`);
  }
  const module = await withDefaultSignals(() => importCode(file, code, sha256)).catch((cause) => {
    throw inputError(`${file} cannot be loaded: ${describeThrown(cause)}`, { cause });
  });
  if (!('default' in module)) {
    throw inputError(
      `${file} has no default export: it must export a ${kind}, export default { … }`,
    );
  }
  const result = shape.safeParse(module.default);
  if (result.success) return { exported: module.default as T, sha256 };
  const [issue] = result.error.issues;
  const place = issue.path.length === 0 ? 'its default export' : issue.path.join('.');
  throw inputError(`${file}: ${place} is invalid: ${messageOf(issue)}`);
}

/**
 * Describes an error from custom code: the message, and the line if the runtime reports it. Node writes "file:line" at
 * the top of the stack of TypeScript errors.
 */
export function describeThrown(thrown: unknown): string {
  if (!(thrown instanceof Error)) return String(thrown);
  const line = /^\S.*:(\d+)$/m.exec((thrown.stack ?? '').split('\n', 1)[0])?.[1];
  const message = stripVTControlCharacters(thrown.message);
  const named = message.includes('Error') ? message : `${thrown.name}: ${message}`;
  return line === undefined ? named : `${named} (line ${line})`;
}

/**
 * Returns our own message of an issue. For invalid keys, zod stores it elsewhere; for unknown fields, we replace zod's.
 */
function messageOf(issue: z.core.$ZodIssue): string {
  if (issue.code === 'invalid_key') return issue.issues[0].message;
  if (issue.code === 'unrecognized_keys') return `it must not have ${issue.keys.join(', ')}`;
  return issue.message;
}
