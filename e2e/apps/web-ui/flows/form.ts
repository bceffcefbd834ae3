/** Starts simulations with the form. They must be the same as those of the command line that the form shows. */
import { exec } from 'node:child_process';
import { mkdtemp, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { Locator, Page } from 'playwright-core';
import { createDirectoryStorage } from '../../../../src/storage/index.ts';
import { differences, objectsOf } from '../../../../testing/objects.ts';
import { auditPage } from '../audit-page.ts';
import { ALGORITHMS, CLUB, CLUBS, inTab, type Stage } from '../stage.ts';
import { folderOf } from '../stored.ts';

const REPETITIONS = 30;

export function form(stage: Stage): Promise<string[]> {
  return inTab(stage, `${stage.url}#/start?graph=example/karate`, async (tab) => {
    const { page } = tab;
    const repetitions = page.getByLabel('Repetitions', { exact: true });
    await repetitions.fill('a few');
    await page.getByLabel('Seed', { exact: true }).fill('1');
    const wrong = await refused(repetitions, 'it must be an integer from 1 to');
    await page.getByText('More settings', { exact: true }).click();
    const name = page.getByLabel('Name', { exact: true });
    await name.fill('a_name');
    wrong.push(...(await refused(name, 'is not a valid name')));
    wrong.push(...(await auditPage(tab, 'form-wrong')));

    await repetitions.fill(`${REPETITIONS}`);
    await name.fill(CLUB);
    wrong.push(...(await withoutAlgorithm(page)));
    for (const box of boxesOf(page)) await box.check();
    await page.locator('.jobs-to-be li').nth(1).waitFor();
    if ((await repetitions.getAttribute('aria-invalid')) !== 'false')
      wrong.push('a corrected value is still marked as invalid');
    wrong.push(...(await auditPage(tab, 'form')));
    const [command, file] = await page.locator('.equivalent pre').allInnerTexts();
    await page.getByRole('button', { name: 'Start', exact: true }).click();
    await page.getByRole('link', { name: `Compare these ${ALGORITHMS.length}` }).waitFor();
    const path = join(stage.folder, 'form.yaml');
    await writeFile(path, file);
    const fileCommand = `gossip run examples/karate.yaml ${path}`;
    // The file selects its graph by name, and the form uses all its graphs. Results do not depend on that.
    const isManifest = (key: string) => key.endsWith('/manifest.json');
    wrong.push(...(await runsTheSame(stage, fileCommand, isManifest)));
    wrong.push(...(await runsTheSame(stage, command, () => false)));
    return wrong;
  });
}

/** Returns the checkboxes of ALGORITHMS. */
function boxesOf(page: Page): Locator[] {
  const labels = ['default, no memory', 'default, complex memory'];
  return labels.map((label) => page.getByLabel(label, { exact: true }));
}

/** Checks that the form stays empty after the last algorithm is removed, though a URL without one means `default`. */
async function withoutAlgorithm(page: Page): Promise<string[]> {
  const [usual, other] = boxesOf(page);
  await other.check();
  await usual.uncheck();
  await page.waitForURL(({ hash }) => hash.includes('algorithm=') && !/=default(&|$)/.test(hash));
  await other.uncheck();
  await page.waitForURL(({ hash }) => !hash.includes('algorithm='));
  // Effects of the new URL run after the next frame.
  await page.waitForTimeout(500);
  return (await usual.isChecked()) ? ['default is selected again by itself'] : [];
}

/** Checks that a field is marked as invalid, with a message. */
export async function refused(field: Locator, words: string): Promise<string[]> {
  const said = await field.evaluate((element) => {
    const ids = element.getAttribute('aria-describedby')?.split(' ') ?? [];
    return {
      invalid: element.getAttribute('aria-invalid'),
      text: ids.map((id) => document.getElementById(id)?.textContent ?? '').join(' '),
    };
  });
  if (said.invalid === 'true' && said.text.includes(words)) return [];
  return [`a wrong value is not refused: ${JSON.stringify(said)}`];
}

/** Runs the command that the form shows, and compares all objects except for those that may differ. */
async function runsTheSame(
  stage: Stage,
  command: string,
  mayDiffer: (key: string) => boolean,
): Promise<string[]> {
  const results = await mkdtemp(join(stage.folder, 'played-'));
  const gossip = `'${process.execPath}' bin/gossip.js`;
  const line = `${command.replace(/^gossip/, gossip)} --results '${results}'`;
  await promisify(exec)(line);
  const wrong: string[] = [];
  for (const name of CLUBS) {
    const folder = await folderOf(stage.results, name);
    const [started, simulated] = await Promise.all(
      [stage.results, results].map((place) =>
        objectsOf(createDirectoryStorage(place), `${folder}/`),
      ),
    );
    if (started.size < REPETITIONS) wrong.push(`${folder} has ${started.size} objects`);
    for (const key of differences(started, simulated)) {
      if (!mayDiffer(key)) wrong.push(`${key} differs from the result of: ${command}`);
    }
  }
  return wrong;
}
