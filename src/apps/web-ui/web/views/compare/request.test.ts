import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { parsePlace } from '../../place.ts';
import { hasQuestion, parseRequest } from './request.ts';

const request = (link: string) => parseRequest(parsePlace(link).params);

test('released links to a trend or to a graph measure open the same question', () => {
  const link =
    '#/trend?with=a-1&with=b-2/ring/2&outcome=messages:p90&by=loss&panels=protocol,fan_out';
  assert.is(parsePlace(link).view, 'compare');
  assert.equal(request(link).question, {
    outcome: 'messages:p90',
    by: 'loss',
    panels: ['protocol', 'fan_out'],
  });
  assert.equal(request(link).contestants[1], { folder: 'b-2', graph: 'ring', execution: 2 });
  assert.is(request('#/compare?with=a-1/g/1&measure=diameter').question.by, 'diameter');
});

test('a cost without a limit is not sent, since the server would refuse it', () => {
  assert.not(hasQuestion(request('#/compare?with=a-1&minimize=rounds')));
  assert.is(request('#/compare?with=a-1&minimize=rounds').minimize, '');
  assert.is(request('#/compare?with=a-1&minimize=rounds&require=reached>%3D1').minimize, 'rounds');
});

test.run();
