import { expect, it } from 'vitest';
import { meaningsOf } from '../../../src/app/views/drawing/draw/meanings.ts';
import type { ChannelInfo } from '../../../src/engine/contract/frame.ts';
import { moduleOf } from '../../helpers/modules.ts';
import { catalog } from '../../helpers/demos.ts';

it('reads no meaning from the names of a built-in module’s categories', () => {
  const channels = catalog.flatMap(({ family, parts }) =>
    parts.flatMap(({ id }) => (moduleOf(family, id) as { channels?: ChannelInfo[] }).channels ?? []),
  );
  expect(channels.filter(({ meanings }) => meanings).length).toBeGreaterThan(20);
  for (const channel of channels) {
    const renamed = { ...channel, categories: channel.categories?.map((_, index) => `State ${index}`) };
    expect.soft(meaningsOf(renamed), String(channel.categories)).toEqual(meaningsOf(channel));
  }
});

it('guesses what a user’s module does not declare', () => {
  const categories = ['follower', 'down', 'Leader', 'Byzantine'];
  expect(meaningsOf({ id: 'role', label: 'Role', categories })).toEqual({
    main: 2,
    isElected: true,
    byzantine: 3,
    down: [1],
  });
});
