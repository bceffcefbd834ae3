import { execSync } from 'node:child_process';
import { delimiter, join } from 'node:path';
import { temporaryFolder } from './temporary-folder.ts';

/** Runs `npm link` with a temporary global folder, and returns an environment in which `gossip` is this checkout. */
export function linkCommand(): NodeJS.ProcessEnv {
  const prefix = temporaryFolder();
  execSync('npm link --no-audit', { env: { ...process.env, npm_config_prefix: prefix } });
  return { ...process.env, PATH: `${join(prefix, 'bin')}${delimiter}${process.env.PATH}` };
}
