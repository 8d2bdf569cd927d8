/** The index of the agent's first action in a state, in an agents × states × actions table. */
export const rowIndex = (
  { states, actions }: { states: number; actions: number },
  agent: number,
  state: number,
): number => (agent * states + state) * actions;

/** The state and the action of an index in such a table. */
export const locateEntry = (
  { states, actions }: { states: number; actions: number },
  index: number,
): [state: number, action: number] => [Math.floor(index / actions) % states, index % actions];

/** Zeroes the agent's entries in tables that have `width` entries per agent. */
export function clearAgentRows(agent: number, width: number, ...tables: Float64Array[]): void {
  for (const table of tables) table.fill(0, agent * width, (agent + 1) * width);
}
