/**
 * A finite number >= 0 in scientific notation: 145.152 is `{ digits: '145152', exponent: 2 }`. Working on digits
 * instead of dividing by powers of ten keeps 145.152 GB from becoming 145.15200000000002 GB.
 */
export interface Decimal {
  readonly digits: string;
  readonly exponent: number;
}

/**
 * Converts `value` (finite, >= 0), rounded to `significant` digits (1 to 17). By default, uses the fewest digits that
 * identify the value exactly.
 */
export function toDecimal(value: number, significant?: number): Decimal {
  const text = significant === undefined ? value.toExponential() : value.toExponential(significant - 1);
  const [mantissa = '0', exponent = '0'] = text.split('e');
  const digits = mantissa.replace('.', '').replace(/0+$/, '');
  return digits === '' ? { digits: '0', exponent: 0 } : { digits, exponent: Number(exponent) };
}

/** Multiplies the decimal by 10^places, without rounding. */
export function shiftDecimal(decimal: Decimal, places: number): Decimal {
  return decimal.digits === '0' ? decimal : { digits: decimal.digits, exponent: decimal.exponent + places };
}

/** Prints the decimal as in `1,234.5`. Uses scientific notation only above 1e15 or below 1e-6. */
export function printDecimal({ digits, exponent }: Decimal): string {
  const above1e15 = exponent > 15 || (exponent === 15 && digits !== '1');
  if (above1e15 || exponent < -6) {
    return `${digits.slice(0, 1)}${printFraction(digits.slice(1))}e${exponent}`;
  }
  if (exponent < 0) return `0.${'0'.repeat(-exponent - 1)}${digits}`;
  const integerPart = digits.slice(0, exponent + 1).padEnd(exponent + 1, '0');
  return integerPart.replace(/\B(?=(\d{3})+$)/g, ',') + printFraction(digits.slice(exponent + 1));
}

function printFraction(digits: string): string {
  return digits === '' ? '' : `.${digits}`;
}
