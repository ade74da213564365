/**
 * A wrapper for Perl's `bignum` module, installed where Debian's Perl looks first. Perl 5.36 fails
 * to compute more than 1000 digits of pi because it downgrades intermediate results to integers,
 * and the best-known tutorial Job asks for 2000.
 */
export const bignumPatch = `package bignum;
use Math::BigFloat;
my $bpi = \\&Math::BigFloat::bpi;
no warnings 'redefine';
*Math::BigFloat::bpi = sub {
  my $whole = Math::BigFloat->downgrade;
  Math::BigFloat->downgrade(undef);
  my $pi = $bpi->(@_);
  Math::BigFloat->downgrade($whole);
  $pi;
};
local @INC = grep { $_ ne '/etc/perl' } @INC;
do 'bignum.pm' or die $@;
`;
