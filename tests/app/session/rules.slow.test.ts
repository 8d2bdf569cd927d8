import { describe, expect, it } from 'vitest';
import { atOnce } from '../../../src/engine/contract/resumable.ts';
import { flooding } from '../../../src/engine/modules/protocols/dissemination/flooding.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { PlaybackClock } from '../../../src/app/session/clock.ts';
import { LiveSession } from '../../../src/app/session/liveSession.ts';
import { latestRules, runToRule } from '../../../src/app/session/rules.ts';
import type { RunData } from '../../../src/app/session/runData.ts';
import { connect, driveSlowly, gossip, raft } from './helpers.ts';

const listRules = ({ recording }: RunData) => (recording.rules ?? []).flatMap(({ rules }) => rules);
const findRule = (data: RunData, when: string): number =>
  listRules(data).findIndex((rule) => rule.when === when);

async function openRaft() {
  const session = await LiveSession.open(connect(), { scenario: raft, commands: [] });
  const clock = new PlaybackClock();
  clock.attach(session);
  clock.setPace(0.05);
  return { session, clock, data: session.data };
}

describe('rules', () => {
  it('stops at the instant when the first candidate sends its requests', async () => {
    const { session, clock, data } = await openRaft();
    const rule = findRule(data, 'Election timer expires');
    expect(await runToRule(clock, session, rule, -1)).toBe(true);
    const { from, sentAt } = data.recording.messages;
    expect(data.ruleActivity?.latest[rule]).toEqual({ agent: from[0], time: clock.time });
    expect([...sentAt]).toEqual(Array(4).fill(clock.time));
    expect(data.ruleActivity && latestRules(data.ruleActivity, -1)).toEqual([rule]);
  });

  it('finds successive firings for one agent, and highlights them for it', async () => {
    const { session, clock, data } = await openRaft();
    const rule = findRule(data, 'AppendEntries arrives');
    await clock.seek(1);
    const follower = data.channelAt(0, 1).indexOf(0);
    session.focus(follower);
    for (let firing = 0; firing < 3; firing++) {
      const before = clock.time;
      await runToRule(clock, session, rule, follower);
      const { to, endedAt } = data.recording.messages;
      expect(clock.time).toBeGreaterThan(before);
      expect(to[endedAt.indexOf(clock.time)]).toBe(follower);
      expect(data.ruleActivity && latestRules(data.ruleActivity, follower)).toEqual([rule]);
    }
  });

  it('leaves the playhead where it was if the rule does not fire', async () => {
    const { session, clock, data } = await openRaft();
    await clock.seek(1);
    await session.command({ do: 'crash', agent: 0 });
    expect(await runToRule(clock, session, findRule(data, 'A vote arrives'), 0)).toBe(false);
    expect([clock.time, data.time]).toEqual([1, 1]);
  });

  it('shows the same rules and glyphs after a rewind', () => {
    const { data, seek } = driveSlowly(raft);
    seek(1);
    const first = structuredClone([data.ruleActivity, data.glyphs]);
    seek(3);
    expect([data.ruleActivity, data.glyphs]).not.toEqual(first);
    seek(1);
    expect([data.ruleActivity, data.glyphs]).toEqual(first);
  });

  it('does not change a run by searching for rules', () => {
    const { session } = driveSlowly(raft);
    while (atOnce(session.seekRule({ rule: 4, agent: 1 }, 2)));
    const plain = driveSlowly(raft);
    plain.seek(2);
    expect(String(session.world.digest)).toBe(String(plain.session.world.digest));
  });

  it('reports the rules of gossip on its bulk paths', () => {
    const { data, seek } = driveSlowly({
      ...gossip,
      agents: 1500,
      network: { id: 'constant', meanSeconds: 0.5 },
      protocol: { id: 'gossip', mode: 'push' },
      environment: { id: 'facts', limit: 1 },
    });
    seek(12.75);
    expect(data.ruleActivity?.latest.map((firing) => firing?.time)).toEqual([12, 12.5, 12.5]);
  });

  it.each([
    ['raft', 1, []],
    ['pbft', 1, ['A request waits too long']],
    ['partition', 7, []],
    ['swim', 30, ['You are suspected']],
    ['push-sum', 2, []],
    ['erasure-coding', 5, ['It arrives again']],
    ['self-healing', 15, []],
    ['retry-storm', 13, Object.values(flooding.rules ?? {}).map(({ when }) => when)],
  ])('the example %s follows all its rules within %d s, except %j', (id, seconds, exceptions: string[]) => {
    const [{ document }] = examples.filter((example) => example.id === id);
    const { data, seek } = driveSlowly(document.scenario);
    seek(seconds);
    const unused = listRules(data).filter(({ index }) => !data.ruleActivity?.latest[index]);
    expect(listRules(data).length).toBeGreaterThan(1);
    expect(unused.map(({ when }) => when).filter((when) => !exceptions.includes(when))).toEqual([]);
  });
});
