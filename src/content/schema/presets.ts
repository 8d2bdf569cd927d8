/** A document's menu of named settings. */
import type { Value } from '../../engine/contract/params.ts';
import type { DisplaySettings, Preset } from './display.ts';

/** Stands for the menu in a list of controls, such as those that a lesson or an embed offers. */
export const PRESETS = 'presets';

/** The menu as a list of controls, which is empty without one. */
export const presetControls = (display?: DisplaySettings): string[] => (display?.presets ? [PRESETS] : []);

/** The parameters that the menu sets. */
export const presetPaths = (display?: DisplaySettings): string[] => [
  ...new Set(display?.presets?.options.flatMap(({ set }) => Object.keys(set))),
];

/** The first option whose values a run has. */
export const findPreset = <Option extends Preset>(
  options: readonly Option[],
  setting: (path: string) => Value | undefined,
): Option | undefined =>
  options.find(({ set }) => Object.entries(set).every(([path, value]) => setting(path) === value));
