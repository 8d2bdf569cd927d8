import type { Param, Value } from '../../engine/contract/params.ts';

const thousands = ['', 'k', 'M', 'G'];

/** A number in the room of a label: "0.34", "1.5k". */
export function shortNumber(value: number): string {
  const power = Math.min(3, Math.max(0, Math.floor(Math.log10(Math.abs(value) || 1) / 3 + 1e-9)));
  return `${Number((value / 1000 ** power).toPrecision(3))}${thousands[power]}`;
}

/** A value as it stands on its dial, by the name or in the unit of its parameter. */
export function dialInWords(param: Param, value: Value): string {
  if (param.kind === 'choice')
    return param.options.find((option) => option.value === value)?.label ?? String(value);
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  if (typeof value !== 'number')
    return Array.isArray(value) ? value.map((row) => row.join(' ')).join('; ') : String(value);
  const unit = param.kind === 'number' ? (param.unit ?? '') : '';
  return unit === '' ? shortNumber(value) : `${shortNumber(value)} ${unit}`;
}

/** What was written for a value, as the parameter would have it: "1.5k", "1 2; 3 4". Whether it will do is for `checkValue` to say. */
export function readValue(param: Param, text: string): Value {
  if (param.kind === 'table')
    return text.split(';').map((row) =>
      row
        .split(/[\s,]+/)
        .filter((cell) => cell !== '')
        .map(Number),
    );
  if (param.kind !== 'number') return text;
  // Its own unit may stand behind it, whole or begun: "60 k tokens", "60k".
  const unit = param.unit ?? '';
  const [short] = unit.split(' ');
  const bare = text.trim();
  const end = [unit, short].find((one) => one !== '' && bare.endsWith(one)) ?? '';
  const [, digits, power = ''] =
    /^([^kMG]*[^kMG\s])\s*([kMG]?)$/.exec(bare.slice(0, bare.length - end.length).trim()) ?? [];
  if (!digits) return Number.NaN;
  // "1,000" has a thousand in it, "0,5" a half; whatever else is no number is none.
  const plain = /^-?\d{1,3}(,\d{3})+(\.\d+)?$/.test(digits)
    ? digits.replaceAll(',', '')
    : digits.replace(',', '.');
  return Number(plain) * 1000 ** thousands.indexOf(power);
}
