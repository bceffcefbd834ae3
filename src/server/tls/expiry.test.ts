import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { render, spellOption } from '../../base/errors/index.ts';
import { watchExpiry } from './expiry.ts';
import { makeCertificates } from './make-certificates.ts';
import { DAY_MS } from './pem.ts';

const lasting = async (days) =>
  (await makeCertificates(new Date(Date.now() + days * DAY_MS))).host.cert;

test('a server that has run for years warns each day of the last month, until it is renewed', async () => {
  const [old, renewed] = await Promise.all([lasting(800.5), lasting(2000)]);
  const real = { now: Date.now, setInterval };
  const warnings = [];
  let day = 0;
  let current = old;
  let tick = null;
  Date.now = () => real.now() + day * DAY_MS;
  Object.assign(globalThis, {
    setInterval(action, delay) {
      assert.is(delay, DAY_MS);
      tick = action;
      return { unref() {} };
    },
  });
  try {
    const warn = (text) => warnings.push(`${day}: ${render(text, spellOption)}`);
    watchExpiry(() => current, 'a.pem', warn);
    for (day = 1; day < 900; day++) {
      if (day === 802) current = renewed;
      tick();
    }
  } finally {
    Date.now = real.now;
    globalThis.setInterval = real.setInterval;
  }
  assert.is(warnings.length, 32);
  assert.match(warnings[0], /^770: .* a.pem expires at .* gossip configure/);
  assert.match(warnings.at(-1), /^801: .* a.pem expired at /);
});

test.run();
