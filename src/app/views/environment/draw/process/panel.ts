/** The picture of a process: a glass through which agents sink, and above whose necks they pile up. */
import { group } from 'd3';
import { formatNumber } from '../../../../../engine/contract/format.ts';
import type { ProcessScene } from '../../../../../engine/contract/scene.ts';
import type { LegendItem } from '../../../drawing/draw/legend.ts';
import {
  agentLook,
  BLUE,
  GREEN,
  mix,
  OCHRE,
  ORANGE,
  outlineColour,
  type Palette,
} from '../../../drawing/draw/palette.ts';
import { circle, roundedRect } from '../../../drawing/draw/shapes.ts';
import type { PathStyle } from '../../../drawing/draw/surface.ts';
import type { DataTable } from '../../../export/draw/figure.ts';
import { agentArea, boxAround, type HitArea, type Panel, type PanelContext } from '../panel.ts';
import { counterparts } from '../scenePainter.ts';
import { drawGlass, type Glass } from './glass.ts';
import { drawCounts, drawLabels } from './labels.ts';
import { hasHandOff, hasTray, layOutGlass } from './layout.ts';
import { trace } from './lines.ts';
import { type Look, type Mark, placeAgents, placeTasks } from './marks.ts';
import { planRoutes } from './routes.ts';

/** A square's half side, as a share of a disc's radius. */
const SQUARE_SHARE = 0.72;
const MIN_TICKED_RADIUS = 5;
/** The ring of a conflict spreads this many radii beyond its mark. */
const RING_REACH = 1.5;
/** A check mark, in radii from the centre. */
const TICK = [
  { x: -0.4, y: 0 },
  { x: -0.1, y: 0.32 },
  { x: 0.42, y: -0.32 },
];

const stylesOf = (palette: Palette): Record<Look, PathStyle> => ({
  working: { fill: palette.series[BLUE] },
  waiting: agentLook(palette, palette.muted),
  idle: { fill: palette.paper, stroke: outlineColour(palette), width: 1.25 },
  back: { fill: palette.series[ORANGE] },
  done: { fill: palette.series[GREEN] },
  // The live layer crosses it out.
  down: { fill: palette.paper },
});

function drawMarks(
  { surface, palette, layout }: Glass,
  discs: readonly Mark[],
  squares: readonly Mark[],
): void {
  const { radius } = layout;
  const styles = stylesOf(palette);
  for (const { x, y, ring } of [...discs, ...squares]) {
    if (ring === undefined) continue;
    const stroke = mix(palette.series[ORANGE], palette.paper, ring);
    surface.path({ stroke, width: 2 }, (path) => circle(path, x, y, radius * (1 + RING_REACH * ring)));
  }
  for (const [look, marks] of group(squares, (mark) => mark.look))
    surface.path(styles[look], (path) => {
      for (const mark of marks)
        roundedRect(path, boxAround({ ...mark, radius: SQUARE_SHARE * radius }), radius / 6);
    });
  const byLook = group(discs, (mark) => mark.look);
  for (const [look, style] of Object.entries(styles)) {
    const marks = byLook.get(look as Look);
    if (marks)
      surface.path(style, (path) => {
        for (const { x, y } of marks) circle(path, x, y, radius);
      });
  }
  const done = byLook.get('done');
  if (!done || radius < MIN_TICKED_RADIUS) return;
  surface.path({ stroke: palette.paper, width: radius / 6 }, (path) => {
    for (const { x, y } of done)
      trace(
        path,
        TICK.map((point) => ({ x: x + radius * point.x, y: y + radius * point.y })),
      );
  });
}

function describeAgent({ agents, steps, idle, start }: ProcessScene, agent: number): string {
  const { step, pass } = agents[agent];
  if (start?.agents.includes(agent)) return 'Starting';
  if (step === null) return idle.includes(agent) ? 'Waiting for a task' : '';
  return `${pass ? 'At work' : 'Waiting'}: ${steps[step].name}`;
}

function listLegend(scene: ProcessScene, { series, muted }: Palette): LegendItem[] {
  const hasSquares = hasTray(scene) || hasHandOff(scene) || scene.returned > 0;
  const hasBucket = scene.steps.some(({ rate }) => rate > 0);
  const legend: LegendItem[] = [
    { label: 'Agent at work', mark: 'symbol', colour: series[BLUE] },
    { label: 'Agent waiting', mark: 'symbol', colour: muted },
  ];
  if (scene.wave !== undefined) legend.push({ label: 'Agent free', mark: 'outline', colour: muted });
  if (hasSquares) legend.push({ label: 'Task', mark: 'symbol', symbol: 'square', colour: muted });
  if (hasBucket) legend.push({ label: 'Rate limit left', mark: 'box', colour: series[OCHRE] });
  return legend;
}

function describeScene(scene: ProcessScene): string {
  const { steps, fresh, returned, idle, done, start } = scene;
  const inbox = `Tasks waiting for an agent: ${formatNumber(fresh + returned)}. Idle agents: ${idle.length}.`;
  return [
    ...(hasTray(scene) || returned > 0 ? [inbox] : []),
    ...(start ? [`Agents starting: ${start.agents.length}.`] : []),
    ...steps.map(
      ({ name, working, waiting }) => `${name}: ${working} at work, ${formatNumber(waiting)} waiting.`,
    ),
    `Tasks done: ${formatNumber(done)}.`,
  ].join(' ');
}

function tabulate(scene: ProcessScene): DataTable {
  const { steps, fresh, returned } = scene;
  const inbox = hasTray(scene) || returned > 0 ? [['Before an agent', 0, fresh + returned, '']] : [];
  const rows = steps.map(({ name, working, waiting, rate, tokens }) => [
    name,
    working,
    waiting,
    rate > 0 ? tokens : '',
  ]);
  return { headers: ['Step', 'At work', 'Waiting', 'Tokens left'], rows: [...inbox, ...rows] };
}

export function processPanel(context: PanelContext, scene: ProcessScene): Panel {
  const parts = scene.steps.length + Number(hasTray(scene)) + Number(hasHandOff(scene));
  return {
    title: scene.label,
    isUntitled: true,
    minHeight: 110 + 10 * parts,
    maxHeight: 140 + 190 * parts,
    table: () => tabulate(scene),
    draw(surface, rect) {
      const { palette, motion } = context;
      const layout = layOutGlass(scene, counterparts(context, scene), rect, motion);
      const glass = { surface, palette, picture: scene, layout, routes: planRoutes(scene, layout) };
      drawGlass(glass);
      const labels = drawLabels(glass);
      const discs = placeAgents(glass, context);
      drawMarks(glass, discs, placeTasks(glass, context));
      drawCounts(glass);
      const agents = discs.flatMap(({ x, y }, agent): HitArea[] =>
        agentArea(context, agent, { x, y, radius: layout.radius }, describeAgent(scene, agent)),
      );
      return {
        areas: [...labels, ...agents],
        legend: listLegend(scene, palette),
        description: describeScene(scene),
      };
    },
  };
}
