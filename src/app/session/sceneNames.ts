import type { Scene } from '../../engine/contract/scene.ts';
import { withAgentNames } from './agentNames.ts';

/**
 * A module labels an agent's row with its index, alone ("3") or after a role ("Analyst 3"). Either becomes the agent's
 * name. An index alone stays short: a name such as "Client 7" becomes "7".
 */
function renameRow(text: string, agent: number | undefined, names: readonly string[]): string {
  if (agent === undefined || names[agent] === undefined) return withAgentNames(text, names);
  if (text === String(agent)) return names[agent].replace(/^\p{L}+ (?=\d+$)/u, '');
  const indexAfterRole = /^\p{L}+ (\d+)$/u.exec(text)?.[1];
  return indexAfterRole === String(agent) ? names[agent] : withAgentNames(text, names);
}

/** A scene (one panel of the Environment view) whose headings, rows and lanes call agents by their names. */
export function sceneWithAgentNames(scene: Scene, names: readonly string[]): Scene {
  const rename = (text: string): string => withAgentNames(text, names);
  const byLabel = <T extends { label?: string; agent?: number }>(row: T): T => ({
    ...row,
    label: row.label && renameRow(row.label, row.agent, names),
  });
  const byName = <T extends { name: string; agent?: number }>(row: T): T => ({
    ...row,
    name: renameRow(row.name, row.agent, names),
  });
  const heading = { label: rename(scene.label), caption: scene.caption && rename(scene.caption) };
  switch (scene.kind) {
    case 'matrix':
      return {
        ...scene,
        ...heading,
        columns: scene.columns.map(rename),
        rows: scene.rows.map(byLabel),
        rowTitle: scene.rowTitle && rename(scene.rowTitle),
        columnTitle: scene.columnTitle && rename(scene.columnTitle),
      };
    case 'row':
      return { ...scene, ...heading, items: scene.items.map(byName) };
    case 'queues':
      return { ...scene, ...heading, queues: scene.queues.map(byName) };
    case 'schedule':
      return {
        ...scene,
        ...heading,
        schedules: scene.schedules.map((schedule) => ({ ...schedule, lanes: schedule.lanes.map(byName) })),
      };
    case 'bars':
      return { ...scene, ...heading, bars: scene.bars.map(byLabel) };
    case 'table':
      return {
        ...scene,
        ...heading,
        rows: scene.rows.map((row) => row.map((cell) => (typeof cell === 'string' ? rename(cell) : cell))),
      };
    default:
      return { ...scene, ...heading };
  }
}
