import { expect, it } from 'vitest';
import { atOnce } from '../../../../../src/engine/contract/resumable.ts';
import { channelReaders } from '../../../../../src/engine/kernel/recording/descriptions.ts';
import { openSession, scenarioOf } from '../../../inside/helpers.ts';

// A broadcast ends with all agents informed, and infect-and-die may leave some out.
it.each(['broadcast', 'infect-and-die'])('a finished run of %s has no newly informed agents', (id) => {
  const session = openSession({ ...scenarioOf('gossip', { agents: 60 }), protocol: { id } });
  function listCategories(): string[] {
    const { info, read } = channelReaders(session.world).find((channel) => channel.info.id === 'news')!;
    return Array.from(atOnce(read()), (index) => info.categories![index]);
  }
  atOnce(session.seek(0.01));
  expect(listCategories()).toContain('newly informed');
  atOnce(session.seek(60));
  expect(session.world.hasStopped).toBe(true);
  expect(listCategories()).toContain('informed');
  expect(listCategories()).not.toContain('newly informed');
});
