/** Runs commands from the documentation unchanged. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { linkCommand } from '../linked-command.ts';

/**
 * Runs all `bash` blocks between a heading of a Markdown file and the next heading. Returns their output; throws if one
 * fails.
 */
export function documented(file: string, heading: string): string {
  const commands: string[] = [];
  let inside = false;
  let fence = '';
  for (const line of readFileSync(file, 'utf8').split('\n')) {
    const [, language] = /^```(.*)$/.exec(line) ?? [];
    if (language !== undefined) fence = fence === '' ? language || 'text' : '';
    else if (fence === 'bash' && inside) commands.push(line);
    else if (fence === '' && line.startsWith('#')) inside = line.replace(/^#+ /, '') === heading;
  }
  if (commands.length === 0) throw new Error(`${file} has no commands under ${heading}`);
  return execFileSync('bash', ['-euo', 'pipefail', '-c', commands.join('\n')], {
    env: linkCommand(),
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'pipe'],
  });
}
