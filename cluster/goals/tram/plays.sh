rules() { kubectl delete ingress tram; kubectl create ingress tram --class=course "$@"; }

# reaches: the timetable takes all that is left
rules --rule='tram.localhost/*=timetable:8080' --rule='tram.localhost/tickets*=tickets:8080'

# misses: a prefix for line 4 only
# says: isn't served by `timetable`
kubectl create ingress four --class=course --rule='tram.localhost/lines/4*=timetable:8080'
