/** The tokens of nodes that take their own turns on a network, where anyone could change their entries and their value. */
import { randomBytes } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { parse, sep } from 'node:path';
import { parseEnv } from 'node:util';
import { inputError } from '../../../base/errors/index.ts';
import { shellPath } from '../../../base/text/index.ts';
import { formatVariables } from '../../../runner/node-variables.ts';
import { isStream, type OutputFile } from '../output/write-outputs.ts';
import { writeWithFiles } from '../output/write-texts.ts';
import { notice } from '../terminal/print.ts';

/** The variables that each node needs. */
export const NODE_TOKENS = ['GOSSIP_TOKEN', 'PEER_TOKEN'];
const ALL_TOKENS = [...NODE_TOKENS, 'READ_TOKEN'];
/** The words with which a shell assigns new tokens. */
const NEW_TOKENS = ALL_TOKENS.map((name) => `${name}=$(openssl rand -hex 16)`).join(' ');

/** Returns the path of the file of --output with another extension, or undefined if the output is no file. */
export function locateBeside(output: string | undefined, extension: string): string | undefined {
  if (output === undefined || isStream(output)) return undefined;
  return `${output.slice(0, output.length - parse(output).ext.length)}.${extension}`;
}

/** Returns the path of the tokens beside the file of --output, or undefined if the output is no file. */
export function locateTokens(output?: string): string | undefined {
  return locateBeside(output, 'tokens.env');
}

/**
 * Returns a file of new tokens to write, or none if it exists, because running nodes have its tokens.
 *
 * @throws GossipError `input` if the existing file lacks a token
 */
export function createTokenFiles(path: string): OutputFile[] {
  if (existsSync(path)) {
    const kept = parseEnv(readFileSync(path, 'utf8'));
    const missing = NODE_TOKENS.find((name) => !kept[name]);
    if (missing === undefined) return [];
    throw inputError(`${path} has no ${missing}: add it, or move the file away to get new tokens`);
  }
  const tokens = Object.fromEntries(
    ALL_TOKENS.map((name) => [name, randomBytes(16).toString('hex')]),
  );
  const content = formatVariables({ ...tokens, GOSSIP_HOSTS_TOKEN: tokens.GOSSIP_TOKEN });
  return [{ flag: '--output', path, content, mode: 0o600 }];
}

/** Like `writeWithFiles`, and also writes the tokens beside the file of --output. Says how to set the tokens. */
export async function writeWithTokens(
  output: string | undefined,
  text: string,
  files: readonly OutputFile[] = [],
  folder?: string,
): Promise<void> {
  const tokens = locateTokens(output);
  await writeWithFiles(
    output,
    text,
    [...files, ...(tokens ? createTokenFiles(tokens) : [])],
    folder,
  );
  notice(`all nodes need the same secret tokens; to set them: ${formatSetTokens(tokens)}`);
}

/** Returns the command of a POSIX shell that exports the tokens of a file, or new ones. */
export function formatSetTokens(path?: string): string {
  if (path === undefined) return `export ${NEW_TOKENS}`;
  // A shell looks for a name without a folder in PATH.
  return `set -a; . ${shellPath(path.includes(sep) ? path : `./${path}`)}; set +a`;
}

/** Returns the command of a POSIX shell that creates a Secret with new tokens. It fails if the Secret exists. */
export function formatCreateSecret(secret: string, kubectl: string): string {
  // printf is built into the shell, so no process has a token as an argument.
  return `printf '%s\\n' ${NEW_TOKENS} | ${kubectl} create secret generic ${secret} --from-env-file=/dev/stdin`;
}
