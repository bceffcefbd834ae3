/** Drops files on the page. Errors in them must be reported, and their content must stay text. */
import { readdir } from 'node:fs/promises';
import type { Page } from 'playwright-core';
import { auditPage } from '../audit-page.ts';
import { ringGraphml } from '../ring-graphml.ts';
import { nodeSeen, openValues, saidAt } from '../run-screen.ts';
import { inTab, type Stage } from '../stage.ts';
import { folderOf } from '../stored.ts';

const MARKUP = '<img src=x onerror="document.title=\'broken\'">';
/** Names for nodes, files and everything else that has one. */
const HOSTILE = [
  MARKUP,
  '</script><script>document.title="broken"</script>',
  '../../x',
  'javascript:document.title="broken"',
  '\u202etxt.exe',
  'x'.repeat(1000),
];

const BAD = `apiVersion: gossip.io/v1
kind: Simulation
metadata:
  name: bad
spec:
  graphSelector:
    matchLabels:
      name: karate
  algorithm: default
  repetitions: -3
`;

const GOOD = BAD.replace('-3', '2').replace('name: bad', 'name: dropped');
const CONTACTS = '1 2 3\n2 3 4\n3 4 2\n1 8 9\n';

/** Checks that an invalid file is rejected with file, line and field, and that the page still works. */
export function badFile(stage: Stage): Promise<string[]> {
  return inTab(stage, stage.url, async (tab) => {
    const { page } = tab;
    await page.getByRole('heading', { level: 1 }).waitFor();
    await drop(page, 'bad.yaml', BAD);
    await page.getByText('bad.yaml, line 10, spec.repetitions', { exact: false }).first().waitFor();
    const wrong = await auditPage(tab, 'bad-file');
    if (await page.getByRole('button', { name: 'Start', exact: true }).isEnabled())
      wrong.push('an invalid file can be started');
    await drop(page, 'worse.yaml', 'a: [1,\n  }');
    await page
      .getByText(/worse\.yaml, line 2/)
      .first()
      .waitFor();
    await drop(page, 'good.yaml', GOOD);
    await page.getByRole('button', { name: 'Start', exact: true }).click();
    await page.getByRole('link', { name: 'View runs' }).waitFor();
    await folderOf(stage.results, 'dropped');
    return wrong;
  });
}

/** Checks the controls for reading a file, the line that says what was read, and the flags of the command. */
export function readFile(stage: Stage): Promise<string[]> {
  return inTab(stage, stage.url, async (tab) => {
    const { page } = tab;
    await page.getByRole('heading', { level: 1 }).waitFor();
    await drop(page, 'contacts.log', CONTACTS);
    await page.getByText('How to read the file').click();
    const columns = page.getByLabel('Columns', { exact: true });
    await columns.fill('2');
    await page.locator('.field .wrong', { hasText: 'different columns' }).waitFor();
    await columns.fill('2,3');
    await page.getByLabel('Header', { exact: true }).selectOption('false');
    await page
      .getByText('columns 2 and 3; 5 nodes, 4 edges, 2 components; using the largest')
      .waitFor();
    await page
      .getByText(/gossip best contacts\.log .* --columns 2,3 --no-header/)
      .waitFor({ state: 'attached' });
    return auditPage(tab, 'read-file');
  });
}

/** A file takes over the form when it is opened, and never again. */
export function keptGraph(stage: Stage): Promise<string[]> {
  return inTab(stage, `${stage.url}#/start`, async ({ page }) => {
    await command(page, /^gossip best /);
    await drop(page, 'contacts.log', CONTACTS);
    await command(page, /^gossip best contacts\.log/);
    await page.goto(`${stage.url}#/start?question=best&seed=7`);
    await command(page, /^gossip best examples\/karate\.yaml .*--seed 7/);
    await page.getByRole('button', { name: 'Generate' }).click();
    await leaveAndReturn(page);
    await command(page, /^gossip best form\.yaml/);
    await page.goto(`${stage.url}#/start?graph=file/gone`);
    await page.getByText('The file of gone is no longer open.').waitFor();

    await drop(page, 'mine.yaml', GOOD);
    await command(page, /^gossip run mine\.yaml/);
    await page.goto(`${stage.url}#/start?graph=example/karate`);
    await command(page, /^gossip run examples\/karate\.yaml/);
    await page.getByRole('link', { name: 'Run these files instead' }).click();
    await command(page, /^gossip run mine\.yaml/);
    return [];
  });
}

/** The drawn seed and the options for reading a file are part of the form. */
export function keptReading(stage: Stage): Promise<string[]> {
  return inTab(stage, `${stage.url}#/start`, async ({ page }) => {
    await command(page, /^gossip best /);
    await drop(page, 'contacts.log', CONTACTS);
    await page.getByText('How to read the file').click();
    await page.getByLabel('Columns', { exact: true }).fill('2,3');
    const asked = await command(page, /--seed \d+ .*--columns 2,3/);
    await leaveAndReturn(page);
    const afterBack = await command(page, /^gossip best contacts\.log/);
    await page.reload();
    await page.getByText('The file of contacts is no longer open.').waitFor();
    await drop(page, 'contacts.log', CONTACTS);
    const afterReload = await command(page, /^gossip best contacts\.log/);
    await drop(page, 'other.log', CONTACTS);
    await command(page, /^gossip best other\.log(?!.*--columns)/);
    return [afterBack, afterReload]
      .filter((shown) => shown !== asked)
      .map((shown) => `${shown} instead of ${asked}`);
  });
}

/** Follows a link at once, without waiting for the URL to be written, and goes back. */
async function leaveAndReturn(page: Page): Promise<void> {
  await page.getByRole('link', { name: 'Overview' }).dispatchEvent('click');
  await page.getByRole('heading', { name: 'New simulation' }).waitFor({ state: 'detached' });
  await page.goBack();
}

/** Waits for a matching command, and returns it. */
function command(page: Page, hasText: RegExp): Promise<string> {
  return page.getByRole('region', { name: 'Command line' }).filter({ hasText }).innerText();
}

/** Checks that the content of a YAML file is only used as text, never as a path. */
export function hostileFile(stage: Stage): Promise<string[]> {
  return inTab(stage, stage.url, async (tab) => {
    const { page } = tab;
    await page.getByRole('heading', { level: 1 }).waitFor();
    const before = await outside(stage);
    const wrong: string[] = [];
    for (const hostile of HOSTILE) {
      const text = JSON.stringify(hostile);
      const name = `${hostile.replaceAll('/', '∕').slice(0, 200)}.yaml`;
      await drop(page, name, BAD.replace('-3', text).replace('name: bad', `name: ${text}`));
      await page.locator('.problems li').first().waitFor();
      wrong.push(...(await harmed(page)).map((harm) => `${hostile.slice(0, 40)}: ${harm}`));
    }
    wrong.push(...(await auditPage(tab, 'hostile-file')));
    const labeled = BAD.replace('-3', '2').replace(
      'name: bad',
      `name: hostile-labels\n  labels: {series: ${JSON.stringify(MARKUP)}}\n  annotations: {description: ${JSON.stringify(HOSTILE[1])}}`,
    );
    await drop(page, `${MARKUP.replaceAll('/', '')}.yaml`, labeled);
    await page.locator('.problems li, .jobs-to-be li').first().waitFor();
    wrong.push(...(await harmed(page)));
    const made = (await outside(stage)).filter((path) => !before.includes(path));
    if (made.length > 0) wrong.push(`files were created: ${made.slice(0, 5)}`);
    return wrong;
  });
}

/** Plays a graph whose node names are markup. The page must show them as text. */
export function hostileGraph(stage: Stage): Promise<string[]> {
  return inTab(stage, stage.url, async (tab) => {
    const { page } = tab;
    await page.getByRole('heading', { level: 1 }).waitFor();
    await drop(page, 'hostile.graphml', ringGraphml(HOSTILE));
    await page.getByText('How does a rumor spread?', { exact: true }).click();
    await page.getByLabel('Repetitions', { exact: true }).fill('2');
    await page.getByRole('button', { name: 'Start', exact: true }).click();
    await page.getByRole('link', { name: 'View runs' }).click();
    await saidAt(page, 'round 0 of ');
    await openValues(page);
    const names = await page.locator('details.values tbody th').allTextContents();
    const wrong = await harmed(page);
    for (const name of HOSTILE) {
      if (!names.includes(name)) wrong.push(`no node has the name ${name.slice(0, 60)}`);
    }
    await page.locator('details.values tbody th button').first().click();
    await nodeSeen(page);
    wrong.push(...(await harmed(page)));
    return [...wrong, ...(await auditPage(tab, 'hostile-graph'))];
  });
}

export async function drop(page: Page, name: string, content: string): Promise<void> {
  const dataTransfer = await page.evaluateHandle(
    ([name, content]) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([content], name));
      return transfer;
    },
    [name, content],
  );
  await page.dispatchEvent('body', 'dragover', { dataTransfer });
  await page.dispatchEvent('body', 'drop', { dataTransfer });
}

/** Returns the effects of markup on the page. */
function harmed(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const scripts = document.querySelectorAll('script:not([src])').length;
    const images = document.querySelectorAll('img').length;
    const links = document.querySelectorAll('a[href^="javascript" i]').length;
    return [
      document.title.includes('broken') ? 'a script of a file was run' : '',
      scripts > 0 ? `${scripts} scripts were put into the page` : '',
      images > 0 ? `${images} images were put into the page` : '',
      links > 0 ? `${links} links run scripts` : '',
    ].filter(Boolean);
  });
}

/** Returns the files outside the results. */
async function outside({ folder }: Stage): Promise<string[]> {
  const all = await readdir(folder, { recursive: true });
  return all.filter((path) => !path.startsWith('results'));
}
