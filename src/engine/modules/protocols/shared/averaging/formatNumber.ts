/**
 * Formats a number for a verdict or warning: five significant digits, or an exponent if it is very small or
 * large.
 */
export function formatNumber(value: number): string {
  if (value === 0) return '0';
  const isModerate = Math.abs(value) >= 0.001 && Math.abs(value) < 1e6;
  if (!isModerate) return value.toExponential(2);
  const text = value.toPrecision(5);
  // Removes zeros at the end of the decimals, and the point if no decimals are left.
  return text.includes('.') && !text.includes('e') ? text.replace(/\.?0+$/, '') : text;
}
