/**
 * Stands before perl's own `bignum`, where Debian's perl looks first. Version 5.36 fails on more than 1000 digits of pi, because
 * it makes whole numbers of the steps between; the best-known Job of all tutorials wants 2000.
 */
export const longPi = `package bignum;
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
