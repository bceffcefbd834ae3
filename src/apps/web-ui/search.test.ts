import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { foldForSearch } from './search.ts';

test('ignores case and accents', () => {
  for (const [text, folded] of [
    ['Zürich-7', 'zurich-7'],
    ['Zu\u0308rich', 'zurich'],
    ['Łódź Tromsø', 'lodz tromso'],
    ['Straße', 'strasse'],
    ['İstanbul Diyarbakır', 'istanbul diyarbakir'],
    ['ΟΔΌΣ', 'οδοσ'],
    ['ｗｅｂ１', 'web1'],
    ['東京 a/b_c', '東京 a/b_c'],
  ])
    assert.is(foldForSearch(text), folded);
});

test.run();
