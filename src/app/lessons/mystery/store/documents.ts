/** The Playground documents that show a case. */
import { type Case, type Cause, scenarioOfCase, sealInside } from '../../../../content/mysteries/mystery.ts';
import type { PlaygroundDocument } from '../../../../content/schema/document.ts';

/** What the student has made of a case. */
export interface Inquiry {
  drawn: Case;
  agents: number;
  /** The cause whose repair is applied. */
  repaired?: Cause;
  /** The right cause has been named, so nothing is hidden any more. */
  isRevealed: boolean;
}

export function documentOfInquiry({ drawn, agents, repaired, isRevealed }: Inquiry): PlaygroundDocument {
  const { scenario: healthy, view, agentsLabel, labels, sizes } = drawn.mystery;
  const scenario = scenarioOfCase(drawn, agents, repaired);
  return {
    scenario: isRevealed ? scenario : sealInside(healthy, scenario),
    commands: [],
    pinned: [],
    label: repaired ? 'This case, after the repair' : 'This case',
    view,
    display: { labels: { ...labels, agents: agentsLabel }, sliderStops: { agents: sizes } },
  };
}

/** The case as a change to the healthy system, which is what Why? explains. */
export function documentForPlayground(drawn: Case): PlaygroundDocument {
  const { mystery, cause, runSeed } = drawn;
  const { label: _label, ...document } = documentOfInquiry({
    drawn,
    agents: mystery.scenario.agents,
    isRevealed: true,
  });
  const { metric, seconds, seeds } = mystery.figure;
  return {
    ...document,
    // Its curve and headline measure what the step's figure did.
    view: { ...document.view, charts: [metric], scaling: { measure: metric, seconds, seeds } },
    scenario: { ...document.scenario, title: cause.label },
    start: { scenario: { ...mystery.scenario, seed: runSeed }, commands: [] },
  };
}
