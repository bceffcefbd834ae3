/**
 * `npm run dev`: serves the page at http://localhost:5173 with reload, and a server behind it that restarts when its
 * source changes. Arguments go to the server: `npm run dev -- --results s3://simulations`.
 */
import { spawn } from 'node:child_process';
import { createServer } from 'vite';

const page = await createServer({ configFile: 'src/apps/web-ui/web/vite.config.ts' });
await page.listen();
page.printUrls();
const watch = ['--watch-path=src', '--watch-preserve-output'];
const serve = ['bin/gossip.js', 'serve', '--port', '8080', ...process.argv.slice(2)];
const server = spawn(process.execPath, [...watch, ...serve], { stdio: 'inherit' });
// Vite ends this process on SIGTERM, which the server does not get.
process.on('exit', () => server.kill());
server.on('exit', (code) => process.exit(code ?? 1));
