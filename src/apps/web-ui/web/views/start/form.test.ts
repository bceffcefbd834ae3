import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { type Form, formLink, parseForm } from './form.ts';

function form(query: string): Form {
  return parseForm(new URLSearchParams(query));
}

test('a link restores the form', () => {
  for (const query of [
    'graph=example/karate&algorithm=default&algorithm=weighted_factor&repetitions=5&seed=7',
    'graph=stored/club-1a2b3c4d/karate&name=Mine&algorithm=a&parameter.factor=1,2&parameter.own=x y',
    'graph=none&question=crash&algorithm=default&protocol=flood,swim&faults.crash.at=10s',
    'graph=file/ring&algorithm=default&start=source&source=<b>&visualize=true',
  ]) {
    const link = formLink(form(query));
    const sorted = (text: string) => new URLSearchParams(text.replace(/^.*\?/, '')).toString();
    assert.equal(formLink(form(link.replace(/^.*\?/, ''))), link);
    assert.equal([...sorted(link)].toSorted(), [...sorted(query)].toSorted(), query);
  }
});

test('the options for reading a file are in the link, and are no fields of the spec', () => {
  const parsed = form('graph=file/ring&read.columns=2,3');
  assert.equal([parsed.reading, parsed.fields], [{ columns: '2,3' }, {}]);
  assert.match(formLink(parsed), 'read.columns=2%2C3');
});

test('an empty link selects the default algorithm', () => {
  const { graph, algorithms, fields } = form('');
  assert.is(graph, null);
  assert.equal(algorithms, ['default']);
  assert.ok(Object.values(fields).every((text) => text === ''));
});

test('ignores invalid graphs in a link', () => {
  for (const text of [
    '',
    'karate',
    'example/',
    'stored/a',
    'stored/a/b/c',
    'disk/etc',
    'example/a/b',
  ]) {
    assert.is(form(`graph=${text}`).graph, null, text);
  }
});

test('ignores duplicate algorithms', () => {
  assert.equal(form('algorithm=a&algorithm=b&algorithm=a').algorithms, ['a', 'b']);
});

test.run();
