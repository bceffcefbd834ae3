import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { formatEndpoint, parseEndpoint } from './endpoint.ts';

test('parses addresses and URLs', () => {
  for (const [text, endpoint] of [
    ['b:1', { host: 'b', port: 1 }],
    ['http://b/', { host: 'b', port: 80, url: 'http://b' }],
    ['HTTPS://B.test:443/A/b/', { host: 'b.test', port: 443, url: 'https://b.test/A/b' }],
    ['http://[::1]:81', { host: '::1', port: 81, url: 'http://[::1]:81' }],
  ])
    assert.equal(parseEndpoint(text), endpoint);
});

test('refuses what cannot be the base URL of methods', () => {
  for (const text of ['tcp://b:1', 'b:1/a', 'http://', 'http://b?', 'http://b#a', 'http://me@b'])
    assert.throws(() => parseEndpoint(text), /is not the URL of a server/, text);
});

test('a formatted endpoint parses to itself', () => {
  const property = fc.property(fc.webUrl({ authoritySettings: { withPort: true } }), (text) => {
    const endpoint = parseEndpoint(text);
    assert.equal(parseEndpoint(formatEndpoint(endpoint)), endpoint);
  });
  fc.assert(property, { seed: 1 });
});

test.run();
