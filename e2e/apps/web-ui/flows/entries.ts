/** Finds, changes and deletes entries in the view Entries. */
import { rmSync } from 'node:fs';
import { auditPage, findClipped } from '../audit-page.ts';
import { startCluster } from '../cluster.ts';
import { addEntry, click, findPanel, goToNodes } from '../entries-screen.ts';
import { startMembers, TOKEN } from '../members-setup.ts';
import { actOnNode, says, showsMoment } from '../nodes-screen.ts';
import { inTab, type Stage } from '../stage.ts';
import type { Tab } from '../tab.ts';
import { enterToken } from '../token.ts';

const KEY = '<b>色</b>';
const VALUE = '<img src=x onerror=alert(1)>\n  two';

export async function putEntry(stage: Stage): Promise<string[]> {
  const flags = '--period 200ms --nodes-per-host 5'.split(' ');
  const cluster = await startCluster('examples/networks/kite.txt', ...flags);
  return inTab(stage, cluster.url, async (tab) => {
    const { page } = tab;
    const panel = findPanel(page);
    await actOnNode(page, 'Ed', 'Stop');
    await addEntry(page, 'Diane', 'k'.repeat(1025), '');
    await says(page, 'key has 1,025 bytes: shorten it to 1,024 bytes.');
    await page.getByLabel('As on node').selectOption({ label: 'Andre' });
    await page.getByText('key has 1,025 bytes').waitFor({ state: 'detached' });
    await addEntry(page, 'Diane', KEY, VALUE);
    await panel.getByText('This write is on 9 of 10 nodes, 1 without an answer.').waitFor();
    await goToNodes(page);
    await says(page, /write of “<b>色<\/b>” reached 9 of 10 nodes in [\d.]+ s .*; 1 was down\.$/);
    const sentence = await page.locator('.news-line p').innerText();
    const wrong = [...(await auditPage(tab, 'entries-put')), ...(await findClipped(tab))];

    await page.reload();
    await says(page, sentence);
    await showsMoment(page, `9 of 9 nodes have the write of “${KEY}”, 1 down`);
    await actOnNode(page, 'Ed', 'Restart');
    await says(page, /Node Ed caught up [\d.]+ s after it started\. Now 10 have it\./);
    await showsMoment(page, '10 of 10 nodes have the write');
    await page.getByRole('link', { name: '1 entry' }).click();
    await page.getByRole('link', { name: KEY }).click();
    await panel.getByText('This write is on 10 of 10 nodes.').waitFor();
    const shown = await panel.locator('pre').textContent();
    if (shown !== VALUE) wrong.push(`Ed has the value ${shown}`);

    await addEntry(page, 'Ed', 'long', 'v'.repeat(65_536));
    await panel.locator('pre', { hasText: 'v'.repeat(100) }).waitFor();
    const { length } = (await panel.locator('pre').textContent())!;
    if (length !== 65_536) wrong.push(`only ${length} characters of the longest value are shown`);
    return wrong;
  }).finally(cluster.stop);
}

type Members = Awaited<ReturnType<typeof startMembers>>;

const FLAG = 'flags/team2/Feature-4217';
const LONG_VALUE = `{"rollout":"${'x'.repeat(240)}","on":true}`;

export async function editFlags(stage: Stage): Promise<string[]> {
  const members = await startMembers(stage, ['ann', 'bob']);
  const ann = members.connectTo('ann');
  const puts = Array.from({ length: 5000 }, (_, n) => ({
    key: `flags/team${n % 5}/Feature-${n}`,
    value: 'on',
  }));
  await ann.write({ puts });
  await ann.put(FLAG, LONG_VALUE, { ttl: '1h' });
  return inTab(stage, `${members.url}#/entries`, async (tab) => {
    await enterToken(tab, TOKEN);
    return [
      ...(await findFlag(tab)),
      ...(await changeFlag(tab, members)),
      ...(await deleteFlag(tab, members)),
      ...(await refuseWrites(tab, members)),
      ...(await outlastNodes(tab, members)),
    ];
  }).finally(members.stop);
}

async function findFlag(tab: Tab): Promise<string[]> {
  const { page } = tab;
  await says(page, 'Keys 1 to 50 of 5,000');
  await click(page, 'Next');
  await says(page, 'Keys 51 to 100 of 5,000');
  const wrong = await auditPage(tab, 'entries-list');
  await page.getByLabel('Find keys').fill('feature-4217');
  await page.getByLabel('Find keys').press('Enter');
  await says(page, 'Matches 1 to 1 of 1');
  await page.getByRole('link', { name: FLAG }).click();
  await page.reload();
  await says(page, 'Matches 1 to 1 of 1');
  await findPanel(page).getByText(LONG_VALUE).waitFor();
  await findPanel(page).getByText('It has a TTL').waitFor();
  await findPanel(page).getByText('This write is on 2 of 2 nodes.').waitFor();
  return [...wrong, ...(await auditPage(tab, 'entries-selected'))];
}

async function changeFlag(tab: Tab, members: Members): Promise<string[]> {
  const { page } = tab;
  const ann = members.connectTo('ann');
  const wrong: string[] = [];
  async function expect(value: string): Promise<void> {
    const [entry] = await ann.listEntries(FLAG);
    if (entry?.value !== value) wrong.push(`the flag is ${entry?.value}, not ${value}`);
    if (!(Number.parseFloat(entry?.ttl) > 3000))
      wrong.push(`after ${value}, the TTL is ${entry?.ttl}`);
  }
  await click(page, 'Edit');
  const field = page.getByRole('textbox', { name: 'Value' });
  if ((await field.inputValue()) !== LONG_VALUE)
    wrong.push('editing does not begin with the value');
  await field.fill('off');
  await field.press('Enter');
  await page.getByRole('link', { name: 'Close' }).click();
  await page.goBack();
  await says(page, 'The value ends with a line break.');
  await expect(LONG_VALUE);
  await ann.put(FLAG, 'by a colleague', { ttl: '1h' });
  await page.getByRole('cell', { name: 'by a colleague' }).waitFor();
  await click(page, 'Save');
  await page.getByRole('dialog').getByText('Its value has changed in the meantime').waitFor();
  await page.getByRole('dialog').getByText('Your value keeps its TTL').waitFor();
  wrong.push(...(await auditPage(tab, 'entries-conflict')));
  await page.keyboard.press('Enter');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await expect('by a colleague');
  await click(page, 'Save');
  await click(page.getByRole('dialog'), 'Replace');
  await findPanel(page).locator('pre [data-symbol="↵"]').waitFor();
  await expect('off\n');
  wrong.push(...(await auditPage(tab, 'entries-saved')));
  await click(page, 'Undo');
  await says(page, 'Undid the change of');
  await expect('by a colleague');
  return wrong;
}

async function deleteFlag({ page }: Tab, members: Members): Promise<string[]> {
  const ann = members.connectTo('ann');
  const wrong: string[] = [];
  await findPanel(page).getByText('by a colleague').waitFor();
  await click(findPanel(page), 'Delete');
  await click(page.getByRole('dialog'), 'Delete');
  await says(page, 'No key contains that.');
  if ((await ann.get(FLAG)) !== undefined) wrong.push('the flag was not deleted');
  await click(page, 'Undo');
  await says(page, 'Matches 1 to 1 of 1');
  const [entry] = await ann.listEntries(FLAG);
  if (entry.value !== 'by a colleague' || entry.ttl === '')
    wrong.push(`undo gave ${JSON.stringify(entry)}`);

  await page.getByRole('link', { name: 'New entry' }).click();
  const key = page.getByLabel('Key', { exact: true });
  await key.fill(FLAG);
  await key.press('Enter');
  await key.fill(`${FLAG} `);
  await says(page, 'The key ends with whitespace.');
  await click(page, 'Save');
  await page.getByRole('region', { name: 'Keys' }).locator('th [data-symbol="·"]').waitFor();
  if ((await ann.get(FLAG)) !== 'by a colleague') wrong.push('Enter in the field Key has written');
  return wrong;
}

async function refuseWrites(tab: Tab, members: Members): Promise<string[]> {
  const { page } = tab;
  await members.connectTo('bob').put('services/bob', 'up', { ephemeral: true });
  await page.getByLabel('Find keys').fill('services');
  await page.getByRole('link', { name: 'services/bob' }).click();
  await findPanel(page).getByText('It belongs to the member bob').waitFor();
  const isEditable =
    (await findPanel(page)
      .getByRole('button', { name: /Edit|Delete/ })
      .count()) > 0;

  rmSync(members.folderOf('bob'), { recursive: true });
  await addEntry(page, 'bob', 'unsaved', 'v');
  await says(page, 'Could not save unsaved: not saved, but it may still spread');
  await page.getByRole('button', { name: 'Undo' }).waitFor();
  await says(page, 'Node bob cannot save.');
  const wrong = await auditPage(tab, 'entries-unsaved');
  await goToNodes(page);
  await page.getByRole('region', { name: 'Members' }).getByText('alive, cannot save').waitFor();
  return isEditable ? [...wrong, 'an ephemeral entry can be changed'] : wrong;
}

async function outlastNodes({ page }: Tab, members: Members): Promise<string[]> {
  await page.getByRole('navigation').getByRole('link', { name: 'Entries' }).click();
  await page.getByRole('link', { name: 'flags/team0/Feature-0' }).click();
  await click(page, 'Edit');
  await page.getByRole('textbox', { name: 'Value' }).fill('a draft');
  await Promise.all(['ann', 'bob'].map((name) => members.end(name, 'SIGKILL')));
  await says(page, 'The entries are not available');
  await click(page, 'Save');
  await says(page, 'Could not save flags/team0/Feature-0');
  await members.start('ann');
  await says(page, 'Keys 1 to 50');
  await says(page, 'Could not save flags/team0/Feature-0');
  await click(page, 'Save');
  await says(page, 'Saved flags/team0/Feature-0');
  const value = await members.connectTo('ann').get('flags/team0/Feature-0');
  return value === 'a draft' ? [] : [`the draft has become ${value}`];
}
