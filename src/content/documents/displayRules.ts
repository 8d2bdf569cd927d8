import { type Scenario, single } from '../../engine/contract/scenario.ts';
import { isObject } from '../../engine/contract/values.ts';
import type { DisplaySettings } from './display.ts';
import {
  type FieldRule,
  listOf,
  nonNegative,
  objectOf,
  oneOf,
  optional,
  recordOf,
  shortText,
  wholeNumber,
} from './fields.ts';

/** A parameter of a module that the scenario has: "learner.waits" or "faults.0.enabled". */
const pathIn = (scenario: Scenario): FieldRule => ({
  accepts(value) {
    const [, family, index] =
      /^(\w+)\.(?:(\d+)\.)?(?!id$)[a-z]\w*$/i.exec(typeof value === 'string' ? value : '') ?? [];
    const [, chosen] = Object.entries(scenario).find(([key]) => key === family) ?? [];
    return isObject(index === undefined ? chosen : Array.isArray(chosen) && chosen[Number(index)]);
  },
  expected: 'the path of a parameter of the scenario’s modules, such as environment.drawing',
});

const range: FieldRule = {
  accepts: (value) =>
    Array.isArray(value) && value.length === 2 && value.every(Number.isFinite) && value[0] < value[1],
  expected: 'two ascending numbers',
};

export function displayRules(scenario: Scenario): Record<keyof DisplaySettings, FieldRule> {
  const path = pathIn(scenario);
  const switchFields = {
    label: shortText,
    path,
    on: optional(oneOf([true, false])),
    help: shortText,
    effect: shortText,
    action: optional(objectOf({ do: oneOf(['act']), action: shortText, agent: wholeNumber })),
  };
  const amount = optional(objectOf({ label: shortText, path }));
  const obstacle = objectOf({ ...switchFields, amount, remedy: objectOf(switchFields) });
  const picture = objectOf({
    label: shortText,
    picture: oneOf(['network', 'environment']),
    panel: optional(shortText),
  });
  return {
    mainFigure: shortText,
    figures: listOf(shortText, 'a list of metric ids'),
    labels: recordOf(shortText, 'texts by parameter path or metric id'),
    runNotes: recordOf(shortText, 'texts by the label of their run'),
    tally: objectOf({ count: shortText, of: shortText, text: shortText }),
    drawing: path,
    pictures: listOf(picture, `a list, each item ${picture.expected}`),
    panels: listOf(oneOf(['rules', 'state']), 'a list of rules, state or both'),
    menu: oneOf(single),
    designs: listOf(shortText, 'a list of architecture ids'),
    conditionalControls: listOf(path, 'a list of parameter paths'),
    sliderRanges: recordOf(range, 'ascending limits by parameter path, such as { "agents": [2, 64] }'),
    alternatives: objectOf({ label: shortText, path, options: recordOf(shortText, 'labels by value') }),
    obstacles: listOf(obstacle, `a list, each item ${obstacle.expected}`),
    offersEvaluation: oneOf([true, false]),
    stillAt: nonNegative,
    replayAt: {
      accepts: (value) => value === 'endless' || nonNegative.accepts(value),
      expected: 'a time in seconds, or "endless"',
    },
    slidersReplayFrom: nonNegative,
    slidersResumeAt: nonNegative,
  };
}
