import { expect, keysOf, test } from './fixture.ts';

test('the stage replays a failed task, steps, and keeps its example across designs', async ({
  playground,
  page,
}) => {
  await playground.openExample('team-designs');
  const stage = page.getByRole('figure', { name: 'Stage' });
  const picture = stage.getByRole('img').first();
  await expect(picture).toHaveAccessibleName(
    /^Team: 4 agents\..*% saved by a teammate.*% overlook a part.*assumed/,
  );
  await playground.click('Follow one task');
  await expect(picture).toHaveAccessibleName(
    /^Team: 4 agents made \d+ attempts at task (\d+):.* Single agent: 1 agent .* at task \1:/,
  );
  await expect(stage.getByRole('region', { name: 'Team' })).toContainText(/\d+% solved.*tokens a task/);

  await stage
    .getByRole('region', { name: 'Single agent' })
    .getByRole('button', { name: /overlook a part/ })
    .click();
  await expect(stage.getByRole('status')).toContainText(/^Single agent failed task \d+\. Agent 0 /);
  const [task] = /\d+/.exec(await stage.getByRole('status').innerText()) ?? [];
  await expect(picture).toHaveAccessibleName(
    new RegExp(`Single agent: .* at task ${task}: .* The task failed`),
  );
  // Otherwise the rows move under the resting pointer, whose hover replaces the keyboard’s cursor.
  await page.mouse.move(0, 0);
  await keysOf(picture).press('Escape');
  await expect(stage).toContainText(`Task ${task}, an example of how “Single agent” fails`);
  await playground.click('Show all tasks');
  await keysOf(picture).press('ArrowRight');
  await expect(stage.getByRole('tooltip')).toContainText('Worker 1');

  await playground.click('Decentralized');
  await expect(picture).toHaveAccessibleName(/^Team: 4 agents\..*Decentralized/);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(/When does a team beat one agent/);
  await expect(stage.getByRole('region', { name: 'Single agent' })).toContainText('solved');
});
