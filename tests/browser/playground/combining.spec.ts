import { expect, type PlaygroundDriver, test } from './fixture.ts';

const group = ({ page }: PlaygroundDriver, name: string) =>
  page.getByRole('group', { name: `${name} settings`, exact: true });

/** Unlike the driver's own methods, this neither opens All parameters nor searches it. */
async function unfold(playground: PlaygroundDriver, family: string): Promise<void> {
  const heading = group(playground, family).getByRole('button').first();
  if ((await heading.getAttribute('aria-expanded')) === 'false') await heading.click();
}

async function pick(playground: PlaygroundDriver, family: string, id: string): Promise<void> {
  await unfold(playground, family);
  await playground.picker(family).selectOption(id);
  await playground.settle();
}

test('a sharing learner gets gossip, a fault and a mitigation', async ({ playground }) => {
  await playground.openExample('q-learning');
  await playground.click('All parameters');
  await playground.button(/^Not used here/).click();
  const note = group(playground, 'Protocol').getByRole('note');
  await expect(note).toContainText('set “Sharing” under Learner');
  await playground.picker('Sharing').selectOption('policy');
  await playground.type('Agents', '6');
  await pick(playground, 'Protocol', 'gossip');
  await expect(playground.picker('Learner')).toHaveValue('q-learning');
  await expect(playground.picker('Protocol').locator('[value=raft]')).toHaveCount(0);
  await expect(note).toBeHidden();
  await playground.add('fault', 'Packet loss bursts');
  await expect(group(playground, 'Packet loss bursts')).toBeInViewport({ ratio: 0.9 });
  await expect(playground.picker('Add mitigation')).toBeInViewport();
  await playground.picker('Add mitigation').selectOption('repeat');
  await playground.settle();
  await expect(group(playground, 'Retransmission (ARQ)')).toBeInViewport({ ratio: 0.9 });
  await playground.seek(0.5);
  expect(JSON.parse(await playground.download('Save')).scenario).toMatchObject({
    agents: 6,
    learner: { id: 'q-learning', shares: 'policy' },
    protocol: { id: 'gossip' },
    faults: [{ id: 'loss', law: 'regular' }],
    remedies: [{ id: 'repeat' }],
  });
});

test('a team says that it uses neither protocol nor network', { tag: '@all' }, async ({ playground }) => {
  await playground.page.setViewportSize({ width: 1024, height: 768 });
  await playground.openExample('team-designs');
  await playground.click('All parameters');
  await playground.button(/^Not used here/).click();
  await expect(group(playground, 'Learner')).toBeInViewport();
  await expect(playground.button('Done')).toBeInViewport({ ratio: 1 });
  await unfold(playground, 'Protocol');
  await expect(playground.picker('Protocol').locator('[value=gossip]')).toHaveCount(0);
  await expect(group(playground, 'Network').getByRole('note')).toContainText('do not cross the network');
});

test('the Faults menu says that it is open when no fault is left to add', { tag: '@all' }, async ({
  playground,
}) => {
  const { page } = playground;
  await playground.openExample('prisoners-dilemma');
  await playground.add('fault', 'Crashes');
  await playground.button('Faults').click();
  await playground.button('Add fault').click();
  await expect(playground.button('Crashes (already added)')).toBeDisabled();
  await expect(page.locator('.module-list button:enabled')).toHaveCount(0);
  await expect(playground.button('Faults')).toHaveAttribute('aria-expanded', 'true');
  await page.keyboard.press('Escape');
  await expect(playground.button('Faults')).toHaveAttribute('aria-expanded', 'false');
});
