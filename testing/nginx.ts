import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { inFolder } from '../src/apps/cli/command.fixture.ts';
import { until } from './until.ts';

const MODULES = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'];

/**
 * Runs a real nginx with some `server` blocks while `use` runs. It needs no privileges, and writes only to a temporary folder.
 *
 * @param port one on which it answers HTTP/1.1
 */
export function withNginx(servers: string, port: number, use: () => Promise<void>): Promise<void> {
  const config = `daemon off;
master_process off;
pid nginx.pid;
events {}
http {
  access_log off;
  ${MODULES.map((name) => `${name}_temp_path ${name};`).join('\n')}
  ${servers}
}`;
  return inFolder({ 'nginx.conf': config }, async (folder) => {
    const nginx = spawn('nginx', ['-p', folder, '-c', 'nginx.conf', '-e', 'stderr'], {
      stdio: 'inherit',
    });
    const ended = once(nginx, 'close');
    try {
      await until('nginx answers', () => {
        assert.equal(nginx.exitCode, null, 'nginx has exited');
        return fetch(`http://127.0.0.1:${port}`, { method: 'HEAD' }).catch(() => false);
      });
      await use();
    } finally {
      nginx.kill('SIGKILL');
      await ended;
    }
  });
}
