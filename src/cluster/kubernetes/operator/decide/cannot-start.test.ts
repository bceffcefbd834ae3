import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { acceptance, BEGIN, simulation, started } from './decide.fixture.ts';

const obstacle = { message: 'secret "s" not found', since: BEGIN };

test('reports at once why pods cannot start, and fails after a minute', () => {
  const all = started([3]);
  all.wait(2);
  const { happening } = all.look({ obstacle });
  assert.equal(happening, {
    type: 'Warning',
    reason: 'PodsCannotStart',
    message: 'pods cannot start: secret "s" not found',
  });
  const { state, progress } = all.get().status;
  assert.equal([state, progress], ['Starting', 'pods cannot start: secret "s" not found']);
  all.wait(57);
  all.look({ obstacle });
  assert.is(all.get().status.state, 'Starting');
  all.wait(1);
  all.look({ obstacle });
  assert.is(all.get().status.state, 'Failed');
  assert.is(all.get().status.progress, 'pods cannot start: secret "s" not found');
  assert.equal(all.jobs(), []);
});

test('plays the Simulation if the cause is fixed in time', () => {
  const all = started([3]);
  all.wait(30);
  all.look({ obstacle });
  all.wait(10);
  all.look();
  assert.is(all.get().status.progress, 'graph 1/1, hosts 0/3, runs 0/1');
  all.setReady();
  all.look();
  assert.is(all.get().status.state, 'Running');
});

test('a Simulation that starts alone fails for lack of room, also after another problem was fixed', () => {
  const all = started([3]);
  all.wait(30);
  all.look({ obstacle });
  all.look();
  all.wait(600);
  all.look({ missing: 'quota' });
  assert.is(all.get().status.state, 'Failed');
});

test('a Simulation whose pods cannot start fails, and does not wait for other Simulations to end', () => {
  const all = started([3]);
  all.setReady();
  all.look();
  all.add(simulation('b', { startDeadlineSeconds: 20 }));
  all.look({ acceptance: acceptance(3) }, {}, 'b');
  all.look({}, {}, 'b');
  all.wait(20);
  all.look({ obstacle }, {}, 'b');
  assert.is(all.get('b').status.state, 'Failed', 'also where the deadline is sooner');
});

test('fails if the API server refuses an object for another reason than a lack of room', () => {
  const all = started([3]);
  all.setReady();
  all.look();
  all.add(simulation('b'));
  all.look({ acceptance: acceptance(3) }, {}, 'b');
  all.look({}, {}, 'b');
  const refusal = 'jobs "b" is forbidden: a policy of this cluster';
  const { status } = all.decide({ answers: { refusal } }, 'b');
  assert.equal([status?.state, status?.progress], ['Failed', refusal]);
});

test.run();
