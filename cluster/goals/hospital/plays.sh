protect() {
  kubectl create pdb ward --selector=part=ward \
    "$1"
  kubectl create pdb surgery --selector=part=surgery \
    --min-available=1
}

# reaches: the third hint
protect --max-unavailable=1

# misses: a budget that fits only two Pods
# says: can evict 5 of them at once
protect --min-available=1

# misses: a budget that blocks each drain
# says: refuses to evict a `ward` Pod
protect --max-unavailable=0
