import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';

// The style sheet of a view stays in the page when the user goes to another view.
test('no two style sheets of views define the same class', () => {
  const folder = import.meta.dirname;
  const classes = globSync('**/*.css', { cwd: folder }).flatMap((file) => [
    ...new Set(readFileSync(join(folder, file), 'utf8').match(/^\.[\w-]+(?= \{)/gm)),
  ]);
  assert.ok(classes.length > 0);
  assert.equal(
    classes.filter((name, index) => classes.indexOf(name) !== index),
    [],
  );
});

test.run();
