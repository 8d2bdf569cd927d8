import type { Module } from '../../engine/contract/module.ts';
import { checkValue } from '../../engine/contract/values.ts';
import { expectSame, expectThat, type ConformanceCheck } from './check.ts';

const FINAL_PUNCTUATION = /[.?!]$/;
/** The longest metric label that fits on a phone. */
const MAX_LABEL_LENGTH = 22;

export const descriptionChecks: readonly ConformanceCheck[] = [
  {
    says: 'has a kebab-case id',
    check: (_family, { id }) =>
      expectThat(
        /^[a-z0-9]+(-[a-z0-9]+)*$/.test(id),
        `id: ${id}; expected lowercase letters joined by hyphens`,
      ),
  },
  {
    says: 'has a sentence-case label, a summary and a source',
    check(_family, { label, summary, source }) {
      expectThat(
        /^[\p{Lu}\d].*[^.\s]$/u.test(label),
        `label: ${label}; expected a capital first letter and no full stop`,
      );
      expectThat(FINAL_PUNCTUATION.test(summary), `summary: ${summary}; expected a full stop at the end`);
      expectThat(source.trim() !== '', 'source: nothing; expected a reference');
    },
  },
  {
    says: 'explains each parameter',
    check(_family, { params }) {
      const wrong = Object.entries(params).filter(
        ([, { label, help }]) =>
          !FINAL_PUNCTUATION.test(help) || FINAL_PUNCTUATION.test(label) || label.trim() === '',
      );
      expectSame(
        wrong.map(([key]) => key),
        [],
        'parameters without a label, or help without a full stop',
      );
    },
  },
  {
    says: 'has a short label for each metric with a long one',
    check(_family, entry) {
      const wrong = ((entry as Partial<Module>).metrics ?? []).filter(
        ({ label, short = label }) => short.length > MAX_LABEL_LENGTH,
      );
      expectSame(
        wrong.map(({ id }) => id),
        [],
        `metrics with a label over ${MAX_LABEL_LENGTH} characters and no short label`,
      );
    },
  },
  {
    says: 'has alphanumeric parameter keys',
    check(_family, { params }) {
      const wrong = Object.keys(params).filter((key) => !/^[a-zA-Z][a-zA-Z0-9]*$/.test(key) || key === 'id');
      expectSame(wrong, [], 'invalid parameter keys');
    },
  },
  {
    says: 'has valid defaults',
    check(_family, { params }) {
      const problems = Object.entries(params).map(([key, param]) => checkValue(param, param.default, key));
      expectSame(
        problems.filter((text) => text !== null),
        [],
        'defaults out of range',
      );
    },
  },
  {
    says: 'has non-empty ranges and valid scales',
    check(_family, { params }) {
      for (const [key, param] of Object.entries(params)) {
        if (param.kind !== 'number') continue;
        expectThat(
          param.min < param.max,
          `${key}: from ${param.min} to ${param.max}; expected min below max`,
        );
        // From 0, a slider is logarithmic in the value plus one step.
        const fits = param.scale !== 'log' || param.min > 0 || (param.min === 0 && param.step !== undefined);
        expectThat(
          fits,
          `${key}: from ${param.min} on a log scale; expected a value above 0, or 0 and a step`,
        );
      }
    },
  },
  {
    says: 'has valid conditions on its parameters',
    check(_family, { params }) {
      for (const [key, { when }] of Object.entries(params)) {
        if (!when) continue;
        const other = params[when.key];
        expectThat(other !== undefined, `${key}: depends on ${when.key}; expected a parameter that exists`);
        const problems = when.is.map((value) => checkValue(other, value, when.key));
        expectSame(
          problems.filter((text) => text !== null),
          [],
          `values on which ${key} depends`,
        );
      }
    },
  },
];
