#!/usr/bin/env node
// This file is plain JavaScript, so that it can print an error even on a Node version that cannot load the program.
import module from 'node:module';

const [major, minor] = process.versions.node.split('.').map(Number);
if (major < 22 || (major === 22 && minor < 18)) {
  console.error(`gossip: Node 22.18 or newer is required; this is ${process.versions.node}.
Install it from https://nodejs.org. In a checkout on Linux x64, "npm ci" installs a suitable Node version, which "npx --no gossip" then uses.`);
  process.exitCode = 2;
} else if (/\/node_modules\/.*\.ts$/.test(import.meta.resolve('#cli'))) {
  console.error(`gossip: the package was installed without being built. Let npm run its scripts:
  npm uninstall gossip && npm install --ignore-scripts=false GIT_URL
Or run "npm run package" in a checkout and install the resulting tarball, which needs no scripts.`);
  process.exitCode = 2;
} else {
  const { HOME, XDG_CACHE_HOME = HOME && `${HOME}/.cache` } = process.env;
  if (XDG_CACHE_HOME) {
    // Node's default location is the shared temporary folder, where other users could plant code.
    module.enableCompileCache?.(`${XDG_CACHE_HOME}/gossip`);
    process.env.GOSSIP_CACHE ??= `${XDG_CACHE_HOME}/gossip/measures`;
  }
  if (process.argv[2] === 'node') import('#host');
  else import('#cli');
}
