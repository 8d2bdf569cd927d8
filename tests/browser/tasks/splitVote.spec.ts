import { expect, test } from '../playground/fixture.ts';

test('timing out every follower at once splits the vote, so that term 2 has no leader', async ({
  playground,
  page,
}) => {
  await playground.openExample('raft');
  await playground.seek(0.2);
  const playback = page.getByRole('group', { name: 'Playback' });
  await expect(playback).toContainText('is elected leader for term 1');
  const leader = Number(/Agent (\d) is elected/.exec(await playback.innerText())?.[1]);

  for (const agent of [0, 1, 2, 3, 4].toSpliced(leader, 1)) {
    await playground.inspect(agent);
    await playground.click('Time out now');
    await expect(playground.detail('Role')).toHaveText(/candidate/i);
    await expect(playground.detail('Term')).toHaveText('2');
  }
  await playground.inspect(leader);
  await expect(playground.button('Time out now')).toHaveCount(0);

  // All votes have arrived 100 ms later, and nobody has a majority.
  await playground.seek(0.235);
  await expect(playground.view.getByRole('img').first()).toHaveAccessibleName(/Candidate: 4/);
  await expect(playground.view.getByRole('img').first()).not.toHaveAccessibleName(/Leader: /);
  await playground.seek(0.5);
  await expect(playback).toContainText(/is elected leader for term [3-9]/);
  await expect(playground.chart('Time without a leader')).not.toContainText('for term 2');
});
