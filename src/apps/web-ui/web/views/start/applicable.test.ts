import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { capitalized } from '../../../../../analysis/answer/format.ts';
import { distinguish } from '../../../../../analysis/compare/data/distinguish/distinguish.ts';
import { sampleOf, timed } from '../../../../../analysis/compare/data/sample.fixture.ts';
import { memoryStorage } from '../../../../../analysis/results/storage.fixture.ts';
import { reader } from '../../../server/stored/reading.fixture.ts';
import { labelOf } from '../../labels.ts';
import { parseOffer } from './applicable.ts';
import { parseSchemaProperties } from './schema.ts';

const offer = parseOffer(await reader(memoryStorage().storage).listStrategies({}));

test('every parameter has the same name in the form and in Compare', () => {
  const owners = [
    ...offer.strategies.map((strategy) => [strategy, sampleOf('default', [1])]),
    ...offer.protocols.map((protocol) => [protocol, timed(protocol.name, { time: 1 })]),
  ];
  const names = owners.flatMap(([{ parametersSchema }, sample]) =>
    Object.entries(parseSchemaProperties(parametersSchema)).map(([name, schema]) => {
      const values = /^\d+m?s$/.test(`${schema.default}`) ? ['1s', '2s'] : [1, 2];
      const samples = values.map((value) => ({ ...sample, parameterValues: { [name]: value } }));
      const [{ label }] = distinguish(samples).variables;
      return { form: labelOf(name), compare: capitalized(label) };
    }),
  );
  assert.equal(
    names.filter(({ form, compare }) => form !== compare),
    [],
  );
  for (const name of ['Memory factor', 'Community share', 'Probe interval'])
    assert.ok(
      names.some(({ compare }) => compare === name),
      name,
    );
});

test.run();
