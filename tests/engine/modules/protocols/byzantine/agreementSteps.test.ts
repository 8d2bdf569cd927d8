import { describe, expect, it } from 'vitest';
import { EQUIVOCATING, HONEST, LYING } from '../../../../../src/engine/contract/host.ts';
import * as benOr from '../../../../../src/engine/modules/protocols/byzantine/benOr/state.ts';
import * as bracha from '../../../../../src/engine/modules/protocols/byzantine/brachaAgreement/state.ts';
import { Script } from '../script.ts';

/** Agent 0 has just sent its input, which is 1. */
function open<S>(protocol: object, agents: number, behaviour = HONEST): Script<S> {
  const script = new Script<S>({ ones: 1, ...protocol }, agents);
  script.layer.host.byzantine[0] = behaviour;
  script.restart(0, { wiped: true });
  return script;
}

describe('Ben-Or', () => {
  // Six agents wait for 5 votes with t = 1 liar, or for 4 with t = 2 crashes. A vote of 2 proposes nothing.
  it.each([
    { variant: 'byzantine', reports: [1, 1, 1, 0], proposes: 1, proposals: [1, 1, 1, 2], how: 'decide' },
    { variant: 'byzantine', reports: [0, 0, 0, 0], proposes: 0, proposals: [0, 0, 2, 2], how: 'adopt' },
    { variant: 'byzantine', reports: [1, 1, 0, 0], proposes: 2, proposals: [1, 1, 2, 2], how: 'adopt' },
    { variant: 'byzantine', reports: [1, 0, 0, 0], proposes: 2, proposals: [1, 2, 2, 2], how: 'coin' },
    { variant: 'crash', reports: [1, 1, 1], proposes: 1, proposals: [1, 1, 2], how: 'decide' },
    { variant: 'crash', reports: [1, 1, 1], proposes: 1, proposals: [1, 2, 2], how: 'adopt' },
    { variant: 'crash', reports: [1, 1, 0], proposes: 2, proposals: [0, 2, 2], how: 'adopt' },
    { variant: 'crash', reports: [1, 1, 0], proposes: 2, proposals: [2, 2, 2], how: 'coin' },
  ])('ends a round by its thresholds: %j', ({ variant, reports, proposes, proposals, how }) => {
    const script = open<benOr.State>({ id: 'ben-or', variant }, 6);
    for (const [id, votes] of [
      ['report', reports],
      ['proposal', proposals],
    ] as const)
      for (const [index, vote] of votes.entries())
        script.receive(id, index + 1, 0, undefined, benOr.packVote(1, vote));
    expect(script.last('proposal').value).toBe(benOr.packVote(1, proposes));
    expect(script.state.decisions.roundEnds[0]).toMatchObject([
      { round: 1, how, ...(how !== 'coin' && { value: proposals[0] }) },
    ]);
    expect(script.metrics()).toMatchObject({
      flips: Number(how === 'coin'),
      decided: Number(how === 'decide'),
      round: how === 'decide' ? 1 : NaN,
    });
    expect(script.receive('repeat', 3, 0, undefined, benOr.packVote(1, 0))).toBe(
      'report to 3,3 (16 B); proposal to 3 (16 B)',
    );
    expect(script.last('report').value).toBe(benOr.packVote(2, script.state.agents[0].value));
  });
});

describe('Bracha’s agreement', () => {
  const message = (step: number, origin: number, vote: number) =>
    bracha.packMessage(bracha.broadcastId(4, step, origin), vote);

  /** Reliably delivers one vote of each origin to agent 0, step by step. Votes 2 and 3 are 0 and 1 with the flag. */
  function openWithVotes(steps: number[][]) {
    const script = open<bracha.State>({ id: 'bracha-agreement' }, 4);
    for (const [step, votes] of steps.entries())
      for (const [origin, vote] of votes.entries())
        for (const from of [1, 2]) script.receive('ready', from, 0, undefined, message(step, origin, vote));
    return script;
  }

  it('echoes the origin, is ready at three echoes, and delivers at three readies', () => {
    const script = openWithVotes([]);
    const receive = (id: string, from: number) => script.receive(id, from, 0, undefined, message(0, 1, 1));
    expect([2, 1, 1].map((from) => receive('initial', from))).toEqual(['', 'echo to 1,2,3 (16 B)', '']);
    expect([1, 1, 2, 3].map((from) => receive('echo', from))).toEqual(['', '', 'ready to 1,2,3 (16 B)', '']);
    for (const [from, count] of [
      [1, 0],
      [2, 1],
      [3, 1],
    ]) {
      receive('ready', from);
      expect(script.state.agents[0].steps[0]?.count ?? 0).toBe(count);
    }
    expect(script.receive('repeat', 2, 0)).toBe(
      'initial to 1,2,3 (16 B); echo to 2,2 (16 B); ready to 2 (16 B)',
    );
  });

  const split = [1, 1, 0, 0];
  it.each([
    { steps: [], valid: [0, 1] },
    { steps: [[1, 1]], valid: [] },
    { steps: [[1, 1, 0]], valid: [1] },
    { steps: [[1, 0, 0]], valid: [0] },
    { steps: [split, [1, 1, 1]], valid: [3] },
    { steps: [split, [1, 1, 0]], valid: [0, 1] },
    { steps: [split, [0, 0, 0, 1]], valid: [0, 1, 2] },
    { steps: [split, [1, 1, 1, 0], [3, 3, 3]], valid: [1], how: 'decide' },
    { steps: [split, [0, 0, 0, 1], [2, 2, 1]], valid: [0], how: 'adopt' },
    { steps: [split, [1, 1, 1, 0], [3, 1, 0]], valid: [0, 1], how: 'coin' },
  ])('counts only the votes that an honest agent could send next: %j', ({ steps, valid, how }) => {
    const { agents, decisions } = openWithVotes([...steps, [0, 1, 2, 3]]).state;
    expect(agents[0].steps[steps.length].counts).toEqual(
      [0, 1, 2, 3].map((vote) => valid.filter((other) => other === vote).length),
    );
    expect(how && decisions.roundEnds[0][0].how).toBe(how);
  });
});

describe.each([
  { id: 'ben-or', first: 'report', quorum: 6, lastRound: 3 },
  { id: 'bracha-agreement', first: 'initial', quorum: 5, lastRound: 2 },
])('$id among seven', ({ id, first, quorum, lastRound }) => {
  it.each([
    { behaviour: HONEST, ones: 6 },
    { behaviour: LYING, ones: 0 },
    { behaviour: EQUIVOCATING, ones: 3 },
  ])('sends its input, the opposite or both: %j', ({ behaviour, ones }) => {
    const { sent } = open({ id }, 7, behaviour);
    expect(sent.filter((message) => message.id === first && Number(message.value) % 4 === 1)).toHaveLength(
      ones,
    );
  });

  it('asks again after a period without progress, counts every message, and stops soon after deciding', () => {
    const script = open<benOr.State | bracha.State>({ id }, 7);
    script.state.sent = script.sent.length;
    expect(script.at(11).fire('repeat', 0)).toBe('repeat in 12');
    expect(script.at(12).fire('repeat', 0)).toBe('repeat to 1,2,3,4,5,6 (16 B); repeat in 12');
    expect(script.restart(0)).toBe('repeat in 12');
    for (let agent = 1; agent < 7; agent++) script.restart(agent, { wiped: true });
    script.flush(0);
    expect(script.metrics()).toEqual({
      decided: 7,
      round: 1,
      ones: 1,
      agreement: 100,
      flips: 0,
      messagesSent: script.sent.length,
    });
    expect(script.verdict()).toBe('All 7 honest running agents have decided 1, the first in round 1.');
    expect(script.state.agents[0].round).toBe(lastRound);
    expect(script.fire('repeat', 0)).toBe('');
  });

  it('stalls after 20 periods', () => {
    const script = open({ id, ones: 0.3 }, 7);
    expect(script.metrics()).toMatchObject({ ones: 2 / 7, agreement: expect.closeTo(500 / 7) });
    for (let agent = quorum; agent < 7; agent++) script.layer.world.crash(agent);
    expect(script.at(240).verdict()).toBeUndefined();
    expect(script.at(241).verdict()).toContain('too few agents are reachable');
    script.layer.world.crash(0);
    expect(script.verdict()).toContain(`needs ${quorum} agents, but only ${quorum - 1}`);
  });
});
