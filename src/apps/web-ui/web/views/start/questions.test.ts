import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { memoryStorage } from '../../../../../analysis/results/storage.fixture.ts';
import { reader } from '../../../server/stored/reading.fixture.ts';
import { findApplicable, parseOffer } from './applicable.ts';
import { parseForm } from './form.ts';
import { findQuestion, QUESTIONS, withQuestion } from './questions.ts';
import { arrangeControls, listControls } from './sections.ts';
import { createFormSettings } from './settings.ts';

const offer = parseOffer(await reader(memoryStorage().storage).listStrategies({}));
const formOf = (query: string) => parseForm(new URLSearchParams(`graph=file/g&${query}`));

const LINKS = {
  '': 'strategy',
  'algorithm=all&start=source': 'strategy',
  'start=source': 'rumor',
  'aggregate=mean&protocol=push-sum&latency=5ms': 'agreement',
  'start=source&faults.loss=0.1': 'loss',
  'protocol=flood,push': 'broadcast',
  'protocol=plumtree%2Bhyparview': 'broadcast',
  'protocol=unknown': 'broadcast',
  'protocol=swim,hyparview': 'crash',
  'question=loss': 'loss',
  'question=broadcast&protocol=push': 'broadcast',
  'question=unknown&start=source': 'rumor',
  'question=best&runningFor=40&faults.loss=0.1&repetitions=5': 'best',
  // A search would ignore these settings.
  'question=best&algorithm=untold': 'strategy',
  'question=best&faults.crash.count=2': 'strategy',
  // This question could not show the protocol.
  'question=strategy&protocol=swim': 'crash',
};

test('a link opens with the question that fits it', () => {
  for (const [query, name] of Object.entries(LINKS))
    assert.is(findQuestion(formOf(query), offer).name, name, query);
});

test('the question of a link does not change the settings of its simulations', () => {
  for (const query of Object.keys(LINKS)) {
    const [first, ...others] = ['', ...QUESTIONS.map(({ name }) => name)].map((question) => {
      const form = { ...formOf(query), question };
      return createFormSettings(form, findApplicable(form, offer));
    });
    for (const other of others) assert.equal(other, first, query);
  }
});

test('each control that applies has one place, whatever the question', () => {
  for (const query of Object.keys(LINKS)) {
    const applicable = findApplicable(formOf(query), offer);
    for (const question of QUESTIONS) {
      const { unfolded, sections } = arrangeControls(question, applicable);
      const placed = [...unfolded, ...sections.flatMap(({ controls }) => controls)];
      assert.equal(placed.sort(), listControls(applicable).sort(), `${question.name}: ${query}`);
    }
  }
});

test('a question unfolds only what it needs', () => {
  const [strategy, crash] = ['strategy', 'crash'].map((name) => {
    const question = QUESTIONS.find((offered) => offered.name === name)!;
    const form = { ...formOf(''), ...withQuestion(formOf(''), question) };
    return arrangeControls(question, findApplicable(form, offer)).unfolded.join(' ');
  });
  assert.is(strategy, 'algorithm start repetitions seed');
  assert.is(
    crash,
    'preset protocol faults.crash.count faults.crash.at latency faults.loss repetitions seed',
  );
});

test.run();
