/** Whatever a chart does not settle is marked, reported, and changed by one click on its node. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { listNodeChoices } from '../../../src/app/playground/editors/roles/store/nodeChoices.ts';
import { listNodeFields } from '../../../src/app/playground/editors/roles/store/nodeEdits.ts';
import type { AssumableField, Workflow } from '../../../src/engine/contract/workflow.ts';
import { planWorkflow } from '../../../src/engine/modules/environments/workloads/workflow/plan.ts';
import { findReached, listTargets } from '../../../src/input/workflow/wiring.ts';
import { importWorkflow, warningsOf } from '../../input/flowchartHelpers.ts';
import { defaults } from './roleHelpers.ts';

const NAMES = ['User', 'Router', 'Writer', 'Web search', 'Vector store', 'Merge', 'Final answer', 'Critic'];
const SHAPES = ['[_]', '[_]', '[_]', '{_}', '([_])', '[(_)]'];
const ARROWS = ['-->', '-->', '-->', '-.->', '<-->', '---'];
const LABELS = ['', '', '', 'yes', 'on error', 'notes', 'optional', 'above 90%', '30%'];

const index = fc.nat(NAMES.length - 1);
const charts = fc
  .tuple(
    fc.array(fc.constantFrom(...SHAPES), { minLength: NAMES.length, maxLength: NAMES.length }),
    fc.array(fc.tuple(index, index, fc.constantFrom(...ARROWS), fc.constantFrom(...LABELS)), {
      minLength: 1,
      maxLength: 12,
    }),
  )
  .map(([shapes, drawn]) => ({
    text: [
      'flowchart TD',
      ...NAMES.map((name, i) => `n${i}${shapes[i].replace('_', name)}`),
      ...drawn.map(([from, to, arrow, label]) => `n${from} ${arrow}${label && `|${label}|`} n${to}`),
    ].join('\n'),
    links: drawn.map(([from, to, arrow, label]) => ({
      source: NAMES[from],
      target: NAMES[to],
      arrow,
      label,
    })),
    isDiamond: (name: string) => shapes[NAMES.indexOf(name)] === '{_}',
  }));

type Chart = typeof charts extends fc.Arbitrary<infer Value> ? Value : never;

/** For each mark, the label of its choice and the lines of the report that may name it. */
const SHOWN: Partial<Record<AssumableField, [choice: RegExp, line: RegExp]>> = {
  kind: [/^Model$/, /model calls|without tokens|without work/],
  routing: [/^Arrows taken$| is taken$/, /arrow|call once|side effects/],
  entry: [/^Runs first$/, /first node/],
  loop: [/ at most$/, /^Loops/],
  join: [/^Paths that meet$/, /paths that meet/],
  optional: [/^Arrow to /, /side effects|followed|reads|replies|only data/],
};

/** The marks that a node needs, from the text of the chart and from what the workflow does. */
function listOpenPoints({ links, isDiamond }: Chart, { nodes }: Workflow, name: string): AssumableField[] {
  const { next = [], join } = nodes[name];
  const own = links.filter(({ source }) => source === name);
  const targets = listTargets(nodes[name]);
  const isChoiceDrawn = isDiamond(name) && new Set(own.map(({ label }) => label)).size > 1;
  const isOpen = {
    kind: true,
    routing: targets.length > 1 && !isChoiceDrawn,
    entry:
      !findReached(nodes).has(name) ||
      (listTargets(nodes.start).includes(name) && findReached(nodes).size < NAMES.length),
    loop: next.some(({ atMost, p }) => atMost !== undefined && p !== 1),
    next: next.filter(({ p }) => p === undefined).length > 1,
    join: join !== undefined,
    optional: own.some(({ target, arrow }) => !targets.includes(target) || !arrow.endsWith('>')),
  };
  return (['kind', 'routing', 'entry', 'loop', 'next', 'join', 'optional'] as const).filter(
    (key) => isOpen[key],
  );
}

const forEveryChart = (check: (chart: Chart, workflow: Workflow) => void): Promise<void> =>
  fc.assert(
    fc.property(charts, (chart) => check(chart, importWorkflow(chart.text))),
    { seed: 1, numRuns: 150 },
  );

it('keeps every node and arrow', () =>
  forEveryChart(({ links }, { nodes }) => {
    expect(Object.keys(nodes)).toEqual(['start', ...NAMES]);
    for (const { source, target, arrow } of links) {
      const kept = (name: string): string[] => [...listTargets(nodes[name]), ...(nodes[name].optional ?? [])];
      expect(kept(source)).toContain(target);
      if (arrow === '<-->') expect(kept(target)).toContain(source);
    }
  }));

it('marks and reports every open point', () =>
  forEveryChart((chart, workflow) => {
    const lines = warningsOf(chart.text).split('\n');
    const reached = findReached(workflow.nodes);
    for (const name of NAMES) {
      const open = listOpenPoints(chart, workflow, name);
      expect(workflow.nodes[name].assumed, name).toEqual(expect.arrayContaining(open));
      const naming = lines.filter((line) => line.includes(name)).join('\n');
      const expected = reached.has(name)
        ? open.map((key) => SHOWN[key]?.[1] ?? /equal probability/)
        : [/^Left out/];
      for (const line of expected) expect(naming, name).toMatch(new RegExp(line, 'm'));
    }
  }));

it('changes every guess with one click, to a workflow that can run', () =>
  forEveryChart((_, workflow) => {
    const withoutMarks = ({ nodes }: Workflow): string =>
      JSON.stringify(nodes, (key, value) => (key === 'assumed' ? undefined : value));
    for (const [name, { assumed = [], next = [] }] of Object.entries(workflow.nodes)) {
      const choices = listNodeChoices(workflow, name);
      const labels = [...choices, ...listNodeFields(workflow, name, defaults)].map(({ label }) => label);
      for (const key of assumed)
        if (SHOWN[key]) expect(labels, name).toContainEqual(expect.stringMatching(SHOWN[key][0]));
      for (const { label } of next)
        if (next.length > 1 && label?.includes('%')) expect(labels).toContain(`“${label}”`);
      for (const { label, options } of choices) {
        const others = options.filter(({ isChosen }) => !isChosen);
        expect(others, `${name}: ${label}`).not.toHaveLength(0);
        for (const option of others) {
          const changed: Workflow = JSON.parse(JSON.stringify(option.choose()));
          planWorkflow(changed);
          expect(withoutMarks(changed), `${name}: ${label}`).not.toBe(withoutMarks(workflow));
        }
      }
    }
  }));
