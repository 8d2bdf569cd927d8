/** Where a module departs from the manual's general rules. The module reference prints each under its modules. */
export interface ModuleException {
  /** As `family.id`. */
  modules: readonly string[];
  text: string;
}

const inFamily = (family: string, ids: readonly string[]): string[] => ids.map((id) => `${family}.${id}`);

export const moduleExceptions: readonly ModuleException[] = [
  {
    modules: ['environment.grid-world'],
    text: 'An agent that you wall in with **Edit map** returns to the start.',
  },
  {
    modules: ['environment.matrix-game'],
    text: '**Edit matrix** changes both players’ payoffs, unless **Column player payoffs** is Separate. While a player is crashed, its partner waits.',
  },
  {
    modules: inFamily('learner', ['coma', 'qmix']),
    text: 'To reset the critic or the mixers that the team shares, reset all agents in the same step.',
  },
  {
    modules: inFamily('learner', ['fedavg', 'scaffold', 'parameter-server']),
    text: '**Reset learning** on the server also cancels the work in progress.',
  },
  {
    modules: ['learner.fedavg', 'learner.scaffold', 'protocol.pbft'],
    text: 'Pictures mark only the messages that a liar has really falsified.',
  },
  {
    modules: inFamily('protocol', ['sir', 'sis', 'reed-frost']),
    text: 'A crash ends the agent’s infection.',
  },
  {
    modules: ['protocol.partial-quorum'],
    text: 'A crash blocks every quorum that includes the agent, unless **Ask** is **All replicas**.',
  },
];
