import { once } from 'node:events';
import { start } from '../helpers/command.ts';
import { startAgents } from '../extras/traces/exporters.ts';
import { expect, test, watch } from './lab.ts';

test.use({ reducedMotion: 'reduce' });

test('spans from the OpenTelemetry exporters appear live', async ({ page, problems }) => {
  const timeline = page.getByRole('img', { name: /^Timeline of/ });
  const command = await start('trace', '--listen', '--port', '0');
  try {
    const [printed] = await once(command.process.stdout ?? command.process, 'data');
    const link = new URL(String(printed).split(' ')[1]);
    watch(page, link.origin, problems);
    await page.goto(link.href);
    await expect(page.getByText('waiting for spans')).toBeVisible();
    for (const encoding of ['json', 'protobuf']) {
      const agents = startAgents(link.origin, encoding, 'gzip');
      await agents.runAgent('writer');
      await expect(timeline).toHaveAccessibleName(/1 agent with/);
      await agents.runAgent('editor');
      await agents.finish();
      await expect(page.getByRole('heading', { level: 1 })).toHaveText(`Run over ${encoding}`);
      await expect(timeline).toHaveAccessibleName(/2 agents with/);
    }
    await page.reload();
    await expect(page.getByText('2 traces received')).toBeVisible();
    await page.close();
  } finally {
    command.process.kill('SIGINT');
  }
  expect(await command.ended).toMatchObject({ code: 0, error: '' });
});
