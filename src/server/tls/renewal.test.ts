import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { render, spellOption } from '../../base/errors/index.ts';
import { withClock } from '../../base/runtime/clocks.fixture.ts';
import { makeCertificates } from './make-certificates.ts';
import { renewFromFiles } from './renewal.ts';

const makeSet = async (lifeMs = 86_400_000) =>
  (await makeCertificates(new Date(Date.now() + lifeMs))).host;
const [OLD, NEW, EXPIRED] = await Promise.all([makeSet(), makeSet(), makeSet(-60_000)]);

/** Starts with the old set. `after` writes files, or removes those that are null, and returns the set in use. */
function withOldSet(use) {
  const folder = mkdtempSync(join(tmpdir(), 'gossip-'));
  const [tlsCert, tlsKey, tlsCa] = ['cert', 'key', 'ca'].map((part) => join(folder, part));
  return withClock(async (clock) => {
    const reports = [];
    const { current } = renewFromFiles(OLD, { tlsCert, tlsKey, tlsCa }, (text) =>
      reports.push(render(text, spellOption)),
    );
    function after(set) {
      for (const [part, text] of Object.entries(set)) {
        if (text === null) rmSync(join(folder, part), { force: true });
        else writeFileSync(join(folder, part), text);
      }
      clock.now += 1000;
      return current();
    }
    assert.is(after(OLD), OLD);
    use(after, reports);
  }).finally(() => rmSync(folder, { recursive: true }));
}

test('takes the certificate, the key and the authority of a new set together', () =>
  withOldSet((after, reports) => {
    const renewed = after(NEW);
    assert.equal(renewed, NEW);
    assert.is(after(NEW), renewed);
    assert.equal(reports, ['new connections use the renewed TLS files']);
  }));

test('takes a file of authorities in which one has expired, at any position', () =>
  withOldSet((after) => {
    for (const ca of [EXPIRED.ca + NEW.ca, NEW.ca + EXPIRED.ca])
      assert.equal(after({ ...NEW, ca }), { ...NEW, ca });
  }));

const UNUSABLE = {
  'authorities that have all expired': [{ ...NEW, ca: EXPIRED.ca + EXPIRED.ca }, /expired at/],
  'the key of another certificate': [{ ...NEW, key: OLD.key }, /is not the key of/],
  'an expired certificate': [EXPIRED, /expired at/],
  'a damaged first authority': [
    { ...NEW, ca: OLD.ca.replace('MII', '') + NEW.ca },
    /has no certificate/,
  ],
  'an empty authority': [{ ...NEW, ca: '' }, /has no certificate/],
  'a missing key': [{ ...NEW, key: null }, /ENOENT/],
};

for (const [name, [set, reason]] of Object.entries(UNUSABLE)) {
  test(`keeps all of the old set after ${name}, says so once, and takes the next good set`, () =>
    withOldSet((after, reports) => {
      assert.is(after(set), OLD);
      assert.is(after(set), OLD);
      assert.is(reports.length, 1);
      assert.match(reports[0], /^the earlier TLS files stay in use: /);
      assert.match(reports[0], reason);
      assert.equal(after(NEW), NEW);
    }));
}

test.run();
