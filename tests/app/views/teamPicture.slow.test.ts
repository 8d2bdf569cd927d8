/** The picture of the learning team, against what its runs measure. */
import { groups, sum } from 'd3';
import { describe, expect, it } from 'vitest';
import { sampleBursts } from '../../../src/app/views/environment/draw/flow/bursts.ts';
import { flowPanel } from '../../../src/app/views/environment/draw/flow/panel.ts';
import type { FlowOf } from '../../../src/app/views/environment/draw/flow/shared.ts';
import { describeUse, findLargestLoss } from '../../../src/app/views/environment/draw/flow/timeBar.ts';
import { type Design, scenarioOf } from '../../engine/modules/environments/workloads/teamDesigns.ts';
import { drive } from '../session/helpers.ts';
import { palette } from './helpers.ts';
import { blankSurface } from '../../../src/app/views/drawing/draw/surface.ts';
import { guardLabels } from '../../../src/app/views/drawing/draw/labels.ts';

const TIME = 12.3;
const PHONE = { width: 358, height: 150 };

function look(design: Design, size = PHONE) {
  const { data, seek } = drive(scenarioOf(design));
  seek(TIME);
  const scene = data.scenesAt(TIME)[0] as FlowOf<'team'>;
  const panel = flowPanel(
    { data, palette, time: TIME, until: TIME, range: { from: 0, to: TIME }, agent: -1 },
    scene,
  );
  const texts: string[] = [];
  const { areas } = panel.draw(guardLabels({ ...blankSurface, text: (text) => texts.push(text) }, size), {
    x: 0,
    y: 0,
    ...size,
  });
  return { data, scene, texts, areas };
}

describe('on a phone', () => {
  it.each<[Design, string[]]>([
    [{ agents: 32, roles: 'generalists', talk: 'Everyone' }, ['Queue']],
    [{ agents: 64, roles: 'specialists', talk: 'Hub' }, ['Hub']],
    [{ agents: 4, roles: 'specialists', talk: 'Nobody' }, []],
    [{ agents: 64, roles: 'orchestrator', talk: 'Hub' }, ['Queue', 'Lead and hub']],
    [{ agents: 2, roles: 'orchestrator', talk: 'Nobody' }, ['Queue', 'Lead']],
    [{ agents: 1, roles: 'orchestrator', talk: 'Gossip' }, ['Queue']],
  ])('%j names its roles and its largest loss', (design, names) => {
    const { scene, texts } = look(design);
    expect(texts.filter((text) => /^(Queue|Hub|Lead( and hub)?)$/.test(text))).toEqual(names);
    expect(texts).toContain(scene.note.text);
    expect(texts).toContain(`Most time lost: ${describeUse(findLargestLoss(scene.uses)!)}`);
    expect(sum(scene.uses, ({ share }) => share)).toBeCloseTo(1, 9);
  });
});

it.each([
  ['Nobody', 'Nobody talks'],
  ['Everyone', 'Reports by broadcast'],
  ['Hub', 'Reports through a hub'],
  ['Gossip', 'Reports by gossip'],
])('says how a small team talks: %s', (talk, words) => {
  expect(look({ agents: 4, roles: 'specialists', talk }, { width: 630, height: 440 }).texts).toContain(words);
});

it('explains a use of time on its part of the bar and on its label', () => {
  const { areas, texts } = look({ agents: 32, talk: 'Everyone' }, { width: 630, height: 440 });
  const tooltips = areas!.map((area) => area.describe()).filter(([heading]) => heading === 'Context');
  const tooltip = [
    'Context',
    expect.stringMatching(/^\d+% of the team’s time so far was spent .* keeps in mind\.$/),
  ];
  expect(tooltips).toEqual([tooltip, tooltip]);
  expect(texts).toContain('Where the team’s time goes');
});

it('never calls the useful work a loss', () => {
  const uses = [0.7, 0.1, 0.2].map((share) => ({ label: '', meaning: '', colour: 'blue' as const, share }));
  expect(findLargestLoss(uses)).toBe(uses[2]);
  expect(findLargestLoss([uses[0], { ...uses[1], share: 0 }])).toBeUndefined();
});

describe('the sample of reports', () => {
  function measureBursts(talk: string): number[] {
    const { data } = look({ agents: 32, talk });
    const { from, sentAt } = data.recording.messages;
    return groups(sampleBursts(data, TIME, 2), ({ row }) => `${from[row]} ${sentAt[row]}`).map(
      ([, { length }]) => length,
    );
  }

  it('has a few whole broadcasts', () => expect(measureBursts('Everyone')).toEqual([31, 31]));

  it('has many single contacts of gossip', () => {
    const bursts = measureBursts('Gossip');
    expect(bursts.length).toBeGreaterThanOrEqual(10);
    expect(new Set(bursts)).toEqual(new Set([1]));
  });
});
